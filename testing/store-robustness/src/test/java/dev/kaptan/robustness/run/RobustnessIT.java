package dev.kaptan.robustness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.nemesis.Fault;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/** A short version of the long-running {@code testing/store-robustness/run}. */
@Tag("nightly")
class RobustnessIT {

    private static final long SEED = Long.getLong("kaptan.proof.seed", 2026);
    private static final LoadProfile LOAD =
            LoadProfile.defaults().withDuration(Duration.ofSeconds(15));

    private static final Set<Fault> SINGLE_MEMBER_FAULTS =
            EnumSet.of(Fault.KILL, Fault.PAUSE, Fault.CUT_CLIENTS, Fault.RESET_CONNECTIONS);

    private static final Set<Fault> MULTI_MEMBER_FAULTS =
            EnumSet.of(
                    Fault.KILL,
                    Fault.PAUSE,
                    Fault.ISOLATE,
                    Fault.DEAFEN,
                    Fault.SILENCE,
                    Fault.MOVE_LEADER,
                    Fault.RELOCATE,
                    Fault.COMPACT);

    @TempDir Path directory;

    @Test
    void oneMemberKeepsItsGuaranteesWhileItIsKilledAndPaused() throws Exception {
        var engine =
                new EngineUnderTest.KaptanEngine(System.getProperty("java.class.path"), Map.of());
        runRounds(engine, 1, SINGLE_MEMBER_FAULTS);
    }

    @Test
    void threeMembersKeepTheirGuaranteesWhenKilledPausedAndPartitioned() throws Exception {
        var engine =
                new EngineUnderTest.KaptanEngine(System.getProperty("java.class.path"), Map.of());
        runRounds(engine, 3, MULTI_MEMBER_FAULTS);
    }

    /** etcd is the reference: if this fails, the checker is wrong. */
    @Test
    void threeMembersOfEtcdPassAsAControl() throws Exception {
        var etcd = EngineUnderTest.EtcdEngine.INSTALLED;
        assumeTrue(Files.isExecutable(etcd), "no etcd 3.5; tools/install-test-tools puts it there");
        runRounds(new EngineUnderTest.EtcdEngine(etcd), 3, MULTI_MEMBER_FAULTS);
    }

    private void runRounds(EngineUnderTest engine, int members, Set<Fault> faults)
            throws Exception {
        System.out.println("seed " + SEED + " (-Dkaptan.proof.seed)");
        // The histories needed to investigate a violation must outlive the test's temporary
        // directory.
        var histories = Files.createDirectories(Path.of("target", "histories").toAbsolutePath());
        try (var cluster =
                new ProcessCluster(engine, members, directory, PortAllocator.anyFree())) {
            var robustnessRun =
                    new RobustnessRun(cluster, LOAD, faults, SEED, histories, System.out::println);
            assertThat(robustnessRun.round()).isEmpty();
        }
    }
}
