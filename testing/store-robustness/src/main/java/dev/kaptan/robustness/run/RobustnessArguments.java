package dev.kaptan.robustness.run;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.nemesis.Fault;
import dev.kaptan.robustness.nemesis.Fault.FaultRequirement;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The command line of {@code testing/store-robustness/run}. */
@Command(name = "testing/store-robustness/run", showDefaultValues = true, sortOptions = false)
final class RobustnessArguments {
    private enum Engine {
        RATIS,
        ETCD,
        POSTGRESQL
    }

    @Option(names = "--engine", description = "${COMPLETION-CANDIDATES}")
    private Engine engine = Engine.RATIS;

    @Option(names = "--members")
    private int members = 1;

    @Option(names = "--minutes")
    private double minutes = 10;

    @Option(names = "--seed")
    private long seed = ThreadLocalRandom.current().nextLong(1_000_000);

    @Option(names = "--round-seconds")
    private int roundSeconds = 20;

    @Option(names = "--clients")
    private int clients = LoadProfile.defaults().clients();

    @Option(names = "--pause-millis")
    private long pauseMillis = LoadProfile.defaults().pause().toMillis();

    @Option(names = "--watchers")
    private int watchers = LoadProfile.defaults().watchers();

    @Option(
            names = "--faults",
            split = ",",
            description =
                    "${COMPLETION-CANDIDATES}. By default all that are possible: some need links"
                        + " between members, the run's own database, or permission to mount file"
                        + " systems")
    private @Nullable Set<Fault> faults;

    @Option(names = "--etcd", paramLabel = "PROGRAM")
    private Path etcd = EngineUnderTest.EtcdEngine.INSTALLED;

    @Option(
            names = "--database",
            paramLabel = "JDBC-URL",
            description =
                    "By default the run starts its own PostgreSQL, which is also subject to faults")
    private String database = "";

    @Option(names = "--database-user")
    private String databaseUser = "kaptan";

    @Option(names = "--database-password")
    private String databasePassword = "kaptan";

    @Option(names = "--ports", paramLabel = "FIRST-LAST")
    private String ports = "";

    @Option(names = "--directory", description = "A directory that is kept after the run")
    private @Nullable Path directory;

    /**
     * Converts the arguments to the options of a run.
     *
     * @throws IllegalArgumentException if this setup does not support a selected fault
     */
    RobustnessOptions options() throws IOException, InterruptedException {
        boolean ownDatabase = engine == Engine.POSTGRESQL && database.isEmpty();
        var underTest = engine(ownDatabase);
        var possible = possible(underTest, members, ownDatabase, faults);
        var selected = faults == null ? possible : EnumSet.copyOf(faults);
        requirePossible(selected, possible);
        return new RobustnessOptions(
                underTest,
                members,
                Duration.ofMillis((long) (60_000 * minutes)),
                seed,
                new LoadProfile(
                        clients,
                        Duration.ofMillis(pauseMillis),
                        watchers,
                        Duration.ofSeconds(roundSeconds)),
                selected,
                possible.contains(Fault.FULL_DISK),
                ownDatabase,
                ports(ports),
                directory == null ? null : directory.toAbsolutePath());
    }

    private EngineUnderTest engine(boolean ownDatabase) {
        var classPath = System.getProperty("java.class.path");
        return switch (engine) {
            case ETCD -> new EngineUnderTest.EtcdEngine(etcd);
            case RATIS -> new EngineUnderTest.KaptanEngine(classPath, Map.of());
            case POSTGRESQL ->
                    ownDatabase
                            ? EngineUnderTest.KaptanEngine.onDatabase(classPath)
                            : EngineUnderTest.KaptanEngine.onPostgresql(
                                    classPath, database, databaseUser, databasePassword);
        };
    }

    private static void requirePossible(Set<Fault> faults, Set<Fault> possible)
            throws IOException, InterruptedException {
        for (var fault : faults) {
            if (!possible.contains(fault)) {
                var why =
                        fault.requirement() == FaultRequirement.DISKS
                                ? ProcessCluster.diskUnsupportedReason()
                                : null;
                throw new IllegalArgumentException(
                        fault + " needs " + fault.requirement() + (why == null ? "" : ": " + why));
            }
        }
    }

    /**
     * Returns the faults that this setup supports. Testing whether disks can be mounted takes time,
     * so that is skipped unless a selected fault needs a disk.
     */
    private static Set<Fault> possible(
            EngineUnderTest engine, int members, boolean ownDatabase, @Nullable Set<Fault> desired)
            throws IOException, InterruptedException {
        var met = EnumSet.of(FaultRequirement.NOTHING);
        boolean quorum = engine.usesRaft() && members > 1;
        if (quorum) {
            met.add(FaultRequirement.QUORUM);
        }
        if (quorum || ownDatabase) {
            met.add(FaultRequirement.LINKS);
        }
        if (ownDatabase) {
            met.add(FaultRequirement.DATABASE);
        }
        boolean disks =
                desired == null
                        || desired.stream()
                                .anyMatch(each -> each.requirement() == FaultRequirement.DISKS);
        if (disks && engine.usesRaft() && ProcessCluster.diskUnsupportedReason() == null) {
            met.add(FaultRequirement.DISKS);
        }
        var possible = EnumSet.allOf(Fault.class);
        possible.removeIf(fault -> !met.contains(fault.requirement()));
        return possible;
    }

    private static PortAllocator ports(String range) {
        if (range.isEmpty()) {
            return PortAllocator.anyFree();
        }
        var ends = range.split("-");
        return PortAllocator.between(Integer.parseInt(ends[0]), Integer.parseInt(ends[1]));
    }
}
