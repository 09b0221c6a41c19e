package dev.kaptan.robustness.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.robustness.client.MaintenanceClient;
import dev.kaptan.robustness.client.MemberClient;
import dev.kaptan.robustness.cluster.ClusterMember;
import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.history.CallOutcome;
import dev.kaptan.robustness.model.KeySpan;
import dev.kaptan.robustness.model.ModelKeyValue;
import dev.kaptan.robustness.model.ModelRequest;
import dev.kaptan.robustness.model.ModelResponse;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Runs three member processes under continuous writes. Client stall times are printed but not
 * asserted, because they are meaningless on a busy host. {@code RobustnessIT} checks responses
 * under random faults; this test measures the cost of each fault.
 */
@Tag("nightly")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(900)
class FaultsUnderLoadIT {

    private static final int CLIENTS = 8;
    private static final int WRITES_PER_PHASE = 50;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private ProcessCluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        var engine =
                new EngineUnderTest.KaptanEngine(System.getProperty("java.class.path"), Map.of());
        cluster = new ProcessCluster(engine, 3, directory, PortAllocator.anyFree());
    }

    @BeforeEach
    void awaitAll() throws Exception {
        cluster.heal();
        for (var member : cluster.members()) {
            awaitReady(member);
        }
    }

    @AfterAll
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void leaderFailureCostsAnElectionButNoAcknowledgedWrite() throws Exception {
        var leader = leader();
        try (var writers = new ContinuousWriters(cluster.members(), CLIENTS)) {
            writers.awaitEach(WRITES_PER_PHASE);
            leader.kill();
            writers.awaitEach(WRITES_PER_PHASE);
            assertThat(writers.abandoned()).isZero();
            finish("kill -9 of the leader", writers, others(leader));
            cluster.start(leader);
            awaitReady(leader);
            assertHas(leader, writers.acknowledged());
        }
    }

    /**
     * No call may fail. The client timeout is long enough that a busy host alone causes no failure.
     */
    @Test
    void followerFailureDoesNotAffectClientsOfOtherMembers() throws Exception {
        var leader = leader();
        var follower = others(leader).getFirst();
        try (var writers = new ContinuousWriters(others(follower), CLIENTS, CALL_TIMEOUT)) {
            writers.awaitEach(WRITES_PER_PHASE);
            int before = writers.retried();
            follower.kill();
            writers.awaitEach(WRITES_PER_PHASE);
            assertThat(writers.retried()).as("calls that were made again").isEqualTo(before);
            assertThat(isLeader(leader)).as("nobody else was elected").isTrue();
            finish("kill -9 of a follower", writers, others(follower));
        }
    }

    @Test
    void anIsolatedLeaderRejectsWritesWhileTheOthersContinue() throws Exception {
        var lonely = leader();
        var majority = others(lonely);
        try (var writers = new ContinuousWriters(majority, CLIENTS);
                var client = new MemberClient(lonely.port())) {
            writers.awaitEach(WRITES_PER_PHASE);
            for (var other : majority) {
                cluster.network().cut(lonely.name(), other.name());
                cluster.network().cut(other.name(), lonely.name());
            }
            writers.awaitEach(WRITES_PER_PHASE);
            var all = KeySpan.prefix(ContinuousWriters.PREFIX);
            assertThat(client.call(ModelRequest.Get.newest(all), CALL_TIMEOUT))
                    .isInstanceOf(CallOutcome.Unknown.class);
            assertThat(client.call(new ModelRequest.Put("lonely", "1", 0, false), CALL_TIMEOUT))
                    .isInstanceOf(CallOutcome.Unknown.class);
            assertThat(client.call(ModelRequest.Get.serializable(all), CALL_TIMEOUT))
                    .as("what it has, it shows to those who do not mind")
                    .isInstanceOf(CallOutcome.Succeeded.class);
            assertThat(writers.abandoned()).isZero();
            finish("the leader cut off from the others", writers, majority);
            cluster.network().heal();
            awaitReady(lonely);
            assertHas(lonely, writers.acknowledged());
        }
    }

    /** The frozen leader's connections stay open, so its peers get no error. */
    @Test
    void aFrozenLeaderIsReplacedAndItsFollowersKeepServingReads() throws Exception {
        var frozen = leader();
        var others = others(frozen);
        try (var writers = new ContinuousWriters(others, CLIENTS)) {
            writers.awaitEach(WRITES_PER_PHASE);
            frozen.pause();
            for (var other : others) {
                long begin = System.nanoTime();
                items(other);
                System.out.printf(
                        "a read of %s after the leader froze: %d ms%n",
                        other.name(), (System.nanoTime() - begin) / 1_000_000);
            }
            writers.awaitEach(WRITES_PER_PHASE);
            assertThat(writers.abandoned()).isZero();
            finish("the leader frozen", writers, others);
            cluster.heal();
            awaitReady(frozen);
            assertHas(frozen, writers.acknowledged());
        }
    }

    @Test
    void aRollingRestartFailsNoWrite() throws Exception {
        try (var writers = new ContinuousWriters(cluster.members(), CLIENTS)) {
            writers.awaitEach(WRITES_PER_PHASE);
            for (var member : cluster.members()) {
                member.stop();
                cluster.start(member);
                awaitReady(member);
                writers.awaitEach(WRITES_PER_PHASE);
            }
            assertThat(writers.abandoned()).isZero();
            finish("a restart of each member in turn", writers, cluster.members());
        }
    }

    private void finish(String fault, ContinuousWriters writers, List<ClusterMember> members) {
        writers.close();
        var acknowledged = writers.acknowledged();
        members.forEach(member -> assertHas(member, acknowledged));
        System.out.printf(
                "%s: %d writes acknowledged, %d calls made again, longest stall of a client %d"
                        + " ms%n",
                fault, acknowledged.size(), writers.retried(), writers.longestStallMillis());
    }

    /** A retried write may have been applied twice. */
    private static void assertHas(ClusterMember member, Map<String, Long> acknowledged) {
        var revisions =
                items(member).stream()
                        .collect(Collectors.toMap(ModelKeyValue::key, ModelKeyValue::modRevision));
        assertThat(acknowledged).isNotEmpty();
        acknowledged.forEach((key, revision) ->
                assertThat(revisions.getOrDefault(key, 0L))
                        .as("%s at %s", key, member.name())
                        .isGreaterThanOrEqualTo(revision));
    }

    private static List<ModelKeyValue> items(ClusterMember member) {
        try (var client = new MemberClient(member.port())) {
            var outcome =
                    client.call(
                            ModelRequest.Get.newest(KeySpan.prefix(ContinuousWriters.PREFIX)),
                            CALL_TIMEOUT);
            assertThat(outcome).isInstanceOf(CallOutcome.Succeeded.class);
            return ((ModelResponse.Range) ((CallOutcome.Succeeded) outcome).modelResponse())
                    .items();
        }
    }

    private ClusterMember leader() {
        return Polling.await("a leader")
                .until(
                        () ->
                                cluster.members().stream()
                                        .filter(member -> isLeader(member))
                                        .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static boolean isLeader(ClusterMember member) {
        try (var client = new MemberClient(member.port())) {
            return new MaintenanceClient(client).isLeader();
        }
    }

    private List<ClusterMember> others(ClusterMember member) {
        var others = new ArrayList<>(cluster.members());
        others.remove(member);
        return others;
    }

    private static void awaitReady(ClusterMember member) throws InterruptedException {
        var put = new ModelRequest.Put("answers/" + member.name(), "yes", 0, false);
        Polling.await("a write through " + member.name())
                .failFast("the member exited", member::hasCrashed)
                .until(() -> {
                    try (var client = new MemberClient(member.port())) {
                        return client.call(put, Duration.ofSeconds(10))
                                instanceof CallOutcome.Succeeded;
                    }
                });
    }
}
