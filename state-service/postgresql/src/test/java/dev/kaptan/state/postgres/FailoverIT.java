package dev.kaptan.state.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.state.mvcc.RequestRejectedException;
import dev.kaptan.testing.LocalPostgres;
import dev.kaptan.testing.PartitioningProxy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Fails over to a real asynchronous standby, and restores dumps. */
@Tag("nightly")
class FailoverIT {
    private final LocalPostgres database = new LocalPostgres();
    private final String url = LocalPostgres.url(database.port());

    private final ConnectionSource.Instances instances = new ConnectionSource.Instances();

    @AfterEach
    void stop() {
        try (database) {
            instances.close();
        }
    }

    private static void assertContinuesAfter(long lost, TestStoreInstance instance) {
        assertThat(instance.put("new", "1")).isGreaterThan(lost + 1);
        assertThat(instance.keys()).containsExactly("kept", "new");
        assertThatThrownBy(() -> instance.store().local().events(lost + 1, event -> {}))
                .as("a watch that has seen the lost writes")
                .isInstanceOfSatisfying(
                        RequestRejectedException.class,
                        e ->
                                assertThat(e.reason())
                                        .isEqualTo(RequestRejectedException.Reason.COMPACTED));
    }

    @ParameterizedTest
    @EnumSource
    void aRunningInstanceUsesNoLostRevisionAgain(ConnectionSource source) throws IOException {
        var instance = instances.start(source, url, "a");
        instance.put("kept", "1");
        var standby = database.newStandby();
        standby.detach();
        long lost = instance.put("lost", "1");

        standby.takeOver();

        assertContinuesAfter(lost, instance);
        instance.log().snapshot();
        assertThat(instances.start(source, url, "b").content()).isEqualTo(instance.content());
    }

    /** The second failover also loses the entry that the first one caused. */
    @Test
    void norDoesOneThatHasNeverSeenIt() throws IOException {
        instances.start(ConnectionSource.STATE_SERVICE, url, "a").put("kept", "1");
        var standbys = List.of(database.newStandby(), database.newStandby());
        standbys.forEach(LocalPostgres.Standby::promote);
        long lost = 0;
        for (var each : standbys) {
            instances.close();
            long revision =
                    instances
                            .start(
                                    ConnectionSource.STATE_SERVICE,
                                    LocalPostgres.url(each.port()),
                                    "at-" + each.port())
                            .put("lost", "1");
            assertThat(revision).isGreaterThan(lost + 1_000);
            lost = revision;
        }
    }

    @Test
    void aRestoredDumpUsesNoLostRevisionAgain() throws IOException {
        var first = instances.start(ConnectionSource.STATE_SERVICE, url, "a");
        first.put("kept", "1");
        var dump = database.dump();
        long lost = first.put("lost", "1");
        instances.close();

        database.sql(dump);

        assertContinuesAfter(lost, instances.start(ConnectionSource.STATE_SERVICE, url, "b"));
    }

    /** The rows vanish as they do when the disk returns to a snapshot. */
    @Test
    void aLossThatOnlyAnInstanceRemembersCountsToo() throws IOException {
        var instance = instances.start(ConnectionSource.STATE_SERVICE, url, "a");
        instance.put("kept", "1");
        long lost = instance.put("lost", "1");

        database.sql(
                "BEGIN; DELETE FROM \"order\".batch WHERE revision = %d; DELETE FROM \"order\".revision WHERE revision = %<d; COMMIT"
                        .formatted(lost));

        assertContinuesAfter(lost, instance);
    }

    @Test
    void aCrashOfTheSameServerKeepsTheHistory() throws IOException {
        var instance = instances.start(ConnectionSource.STATE_SERVICE, url, "a");
        long before = instance.put("kept", "1");

        database.crash();
        database.start();

        assertThat(instance.put("new", "1")).isEqualTo(before + 1);
    }

    /** The address leads to a standby for a while, as a name in a stale DNS cache does. */
    @ParameterizedTest
    @EnumSource
    void connectionsFollowThePrimary(ConnectionSource source) throws Exception {
        var standby = database.newStandby();
        try (var address = new PartitioningProxy(loopback(0), loopback(database.port()))) {
            var instance = instances.start(source, LocalPostgres.url(address.port()), "a");
            instance.put("kept", "1");
            standby.detach();
            address.redirect(loopback(standby.port()));
            address.dropConnections();
            instances.start(source, url, "b").put("new", "1");

            var read = CompletableFuture.supplyAsync(instance::keys, Thread::startVirtualThread);
            assertThatThrownBy(() -> read.get(3, TimeUnit.SECONDS))
                    .as("the standby serves no read")
                    .isInstanceOf(TimeoutException.class);
            address.redirect(loopback(database.port()));

            assertThat(read.get()).containsExactly("kept", "new");
            assertThat(instance.put("last", "1")).isEqualTo(4);
            instances.close();
        }
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
