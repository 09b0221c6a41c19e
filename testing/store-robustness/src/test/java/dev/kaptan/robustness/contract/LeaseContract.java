package dev.kaptan.robustness.contract;

import static dev.kaptan.robustness.contract.StoreFixture.bytes;
import static dev.kaptan.robustness.contract.StoreFixture.endOf;
import static dev.kaptan.robustness.contract.StoreFixture.putOf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.etcd.api.Event;
import dev.kaptan.etcd.api.LeaseGrantRequest;
import dev.kaptan.etcd.api.LeaseLeasesRequest;
import dev.kaptan.etcd.api.LeaseStatus;
import dev.kaptan.etcd.api.LeaseTimeToLiveRequest;
import dev.kaptan.etcd.api.LeaseTimeToLiveResponse;
import dev.kaptan.etcd.api.WatchCreateRequest;
import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.Test;

import java.time.Duration;

abstract class LeaseContract extends ContractSupport {

    @Test
    void areGrantedWithAGivenOrGeneratedId() {
        var given =
                LeaseGrantRequest.newBuilder().setID(987_654_321 + prefix.hashCode()).setTTL(50);
        assertThat(store().leases().leaseGrant(given.build()).getID()).isEqualTo(given.getID());
        var any = store().leases().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(50).build());
        assertThat(any.getID()).isPositive();
        assertThat(any.getTTL()).isEqualTo(50);
    }

    @Test
    void createNoRevision() {
        long before = store().put(key("a"), "1");
        long lease = store().grant(100);
        assertThat(store().revision()).isEqualTo(before);
        revoke(lease);
        assertThat(store().revision()).isEqualTo(before);
    }

    @Test
    void deleteTheirKeysInOneRevision() throws Exception {
        long lease = store().grant(100);
        store().put(putOf(key("b"), "1").setLease(lease));
        store().put(putOf(key("a"), "1").setLease(lease));
        store().put(key("free"), "1");
        try (var watch = new BlockingWatchStream(store().channel())) {
            watch.create(
                    WatchCreateRequest.newBuilder()
                            .setKey(bytes(prefix))
                            .setRangeEnd(bytes(endOf(prefix))));
            long before = store().revision();
            revoke(lease);
            var events = watch.next().getEventsList();
            assertThat(events).extracting(Event::getType).containsOnly(Event.EventType.DELETE);
            assertThat(events)
                    .extracting(event -> event.getKv().getKey().toStringUtf8())
                    .containsExactly(key("a"), key("b"));
            assertThat(events)
                    .extracting(event -> event.getKv().getModRevision())
                    .containsOnly(before + 1);
        }
        assertThat(store().has(key("free"))).isTrue();
    }

    @Test
    void aLaterPutDetachesOrMovesAKey() {
        long first = store().grant(100);
        long second = longLease();
        store().put(putOf(key("detached"), "1").setLease(first));
        store().put(key("detached"), "2");
        store().put(putOf(key("moved"), "1").setLease(first));
        store().put(putOf(key("moved"), "2").setLease(second));
        revoke(first);
        assertThat(store().has(key("detached"))).isTrue();
        assertThat(store().get(key("moved")).getLease()).isEqualTo(second);
    }

    @Test
    void expireAfterTheirTtlAndNotBefore() throws Exception {
        long begin = System.nanoTime();
        long lease = store().grant(3);
        store().put(putOf(key("a"), "1").setLease(lease));
        Polling.await("expiry").until(() -> !store().has(key("a")));
        assertThat(secondsSince(begin)).isBetween(2.5, 59.0);
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }

    @Test
    void surviveWhileTheyAreKeptAlive() throws Exception {
        long lease = store().grant(5);
        store().put(putOf(key("a"), "1").setLease(lease));
        for (int i = 0; i < 8; i++) {
            Thread.sleep(700);
            assertThat(keepAlive(lease)).isEqualTo(5);
        }
        assertThat(store().has(key("a"))).isTrue();
        revoke(lease);
    }

    @Test
    void keepAliveOfAnEndedLeaseReturnsZeroTtl() {
        assertThat(keepAlive(434343)).isZero();
        long lease = store().grant(100);
        revoke(lease);
        assertThat(keepAlive(lease)).isZero();
    }

    @Test
    void reportTtlAndKeys() {
        long lease = store().grant(100);
        store().put(putOf(key("b"), "1").setLease(lease));
        store().put(putOf(key("a"), "1").setLease(lease));
        var reported = timeToLive(lease, true);
        assertThat(reported.getGrantedTTL()).isEqualTo(100);
        assertThat(reported.getTTL()).isBetween(80L, 100L);
        assertThat(reported.getKeysList())
                .containsExactlyInAnyOrder(bytes(key("a")), bytes(key("b")));
        assertThat(timeToLive(lease, false).getKeysList()).isEmpty();
        revoke(lease);
        assertThat(timeToLive(lease, true).getTTL()).isEqualTo(-1);
    }

    @Test
    void areListed() {
        long lease = store().grant(100);
        assertThat(
                        store().leases()
                                .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                                .getLeasesList())
                .extracting(LeaseStatus::getID)
                .contains(lease);
    }

    @Test
    void theMinimumTtlCoversAnElection() {
        var shortest = LeaseGrantRequest.newBuilder().setTTL(1).build();
        assertThat(store().leases().leaseGrant(shortest).getTTL()).isEqualTo(2);
    }

    private long keepAlive(long lease) {
        try (var client = new MemberClient(store().members().getLast().port())) {
            var outcome =
                    client.call(new ModelRequest.LeaseKeepAlive(lease), Duration.ofSeconds(10));
            assertThat(outcome).isInstanceOf(CallOutcome.Succeeded.class);
            var modelResponse = ((CallOutcome.Succeeded) outcome).modelResponse();
            return ((ModelResponse.LeaseKeptAlive) modelResponse).ttlSeconds();
        }
    }

    private LeaseTimeToLiveResponse timeToLive(long lease, boolean keys) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(keys).build();
        return store().leases().leaseTimeToLive(request);
    }
}
