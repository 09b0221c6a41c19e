package dev.kaptan.robustness.run;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.cluster.ProcessCluster;
import dev.kaptan.robustness.nemesis.Fault;
import dev.kaptan.robustness.nemesis.Fault.FaultRequirement;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** The command-line options. */
record RobustnessOptions(
        EngineUnderTest engine,
        int members,
        Duration time,
        long seed,
        LoadProfile load,
        Set<Fault> faults,
        boolean disks,
        boolean ownDatabase,
        PortAllocator ports,
        @Nullable Path directory) {

    static final String USAGE =
            """
            testing/store-robustness/run [--engine ratis|etcd|postgresql] [--members 1] [--minutes 10] [--seed N]
                [--round-seconds 20] [--clients 8] [--pause-millis 30] [--watchers 4]
                [--faults kill,pause,isolate,...] [--etcd PROGRAM]
                [--database JDBC-URL] [--database-user NAME] [--database-password PASSWORD] [--ports FIRST-LAST] [--directory KEPT]
            Without --database the run starts its own PostgreSQL, which is also subject to faults. Without --faults all possible faults are used: some need links between members, the run's own database, or permission to mount file systems.
            faults:\
            """
                    + String.join(
                            " ",
                            Arrays.stream(Fault.values())
                                    .map(fault -> fault.name().toLowerCase(Locale.ROOT))
                                    .toList());

    static RobustnessOptions parse(String... arguments) throws IOException, InterruptedException {
        var parsedArguments = read(arguments);
        int members = Integer.parseInt(parsedArguments.take("members", "1"));
        boolean ownDatabase =
                parsedArguments.has("engine", "postgresql") && !parsedArguments.has("database");
        var engine = engine(parsedArguments, ownDatabase);
        var desired = faults(parsedArguments.take("faults", ""));
        var possible = possible(engine, members, ownDatabase, desired);
        var options =
                new RobustnessOptions(
                        engine,
                        members,
                        Duration.ofMillis(
                                (long) (60_000 * parsedArguments.takeDouble("minutes", 10))),
                        Long.parseLong(parsedArguments.take("seed", randomSeed())),
                        load(parsedArguments),
                        desired == null ? possible : desired,
                        possible.contains(Fault.FULL_DISK),
                        ownDatabase,
                        ports(parsedArguments.take("ports", "")),
                        directory(parsedArguments.take("directory", "")));
        parsedArguments.requireEmpty();
        options.requirePossible(possible);
        return options;
    }

    private static String randomSeed() {
        return Long.toString(ThreadLocalRandom.current().nextLong(1_000_000));
    }

    private static LoadProfile load(ParsedArguments parsedArguments) {
        var usual = LoadProfile.defaults();
        return new LoadProfile(
                (int) parsedArguments.takeDouble("clients", usual.clients()),
                Duration.ofMillis(
                        (long)
                                parsedArguments.takeDouble(
                                        "pause-millis", usual.pause().toMillis())),
                (int) parsedArguments.takeDouble("watchers", usual.watchers()),
                Duration.ofSeconds((long) parsedArguments.takeDouble("round-seconds", 20)));
    }

    private void requirePossible(Set<Fault> possible) throws IOException, InterruptedException {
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

    @Override
    public String toString() {
        return "seed %d: %d members of %s, %s, %s"
                .formatted(seed, members, engine.getClass().getSimpleName(), load, faults);
    }

    private static EngineUnderTest engine(ParsedArguments parsedArguments, boolean ownDatabase) {
        var etcd =
                Path.of(
                        parsedArguments.take(
                                "etcd", EngineUnderTest.EtcdEngine.INSTALLED.toString()));
        var classPath = System.getProperty("java.class.path");
        return switch (parsedArguments.take("engine", "ratis")) {
            case "etcd" -> new EngineUnderTest.EtcdEngine(etcd);
            case "ratis" -> new EngineUnderTest.KaptanEngine(classPath, Map.of());
            case "postgresql" ->
                    ownDatabase
                            ? EngineUnderTest.KaptanEngine.onDatabase(classPath)
                            : EngineUnderTest.KaptanEngine.onPostgresql(
                                    classPath,
                                    parsedArguments.take("database", ""),
                                    parsedArguments.take("database-user", "kaptan"),
                                    parsedArguments.take("database-password", "kaptan"));
            case String other -> throw new IllegalArgumentException("unknown engine " + other);
        };
    }

    /** Returns null, meaning all possible faults, if no names are given. */
    private static @Nullable Set<Fault> faults(String names) {
        if (names.isEmpty()) {
            return null;
        }
        var faults = EnumSet.noneOf(Fault.class);
        for (var name : names.split(",")) {
            faults.add(Fault.valueOf(name.toUpperCase(Locale.ROOT)));
        }
        return faults;
    }

    /**
     * Probes for disk support only if a selected fault needs it, since the probe takes a moment.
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

    private static @Nullable Path directory(String name) {
        return name.isEmpty() ? null : Path.of(name).toAbsolutePath();
    }

    private static ParsedArguments read(String... arguments) {
        var values = new HashMap<String, String>();
        for (int i = 0; i < arguments.length; i += 2) {
            if (!arguments[i].startsWith("--") || i + 1 == arguments.length) {
                throw new IllegalArgumentException("expected --name VALUE, got " + arguments[i]);
            }
            values.put(arguments[i].substring(2), arguments[i + 1]);
        }
        return new ParsedArguments(values);
    }

    private record ParsedArguments(Map<String, String> values) {

        boolean has(String name) {
            return values.containsKey(name);
        }

        boolean has(String name, String value) {
            return value.equals(values.get(name));
        }

        String take(String name, String otherwise) {
            var value = values.remove(name);
            return value == null ? otherwise : value;
        }

        double takeDouble(String name, double otherwise) {
            return Double.parseDouble(take(name, Double.toString(otherwise)));
        }

        void requireEmpty() {
            if (!values.isEmpty()) {
                throw new IllegalArgumentException("unknown options " + values.keySet());
            }
        }
    }
}
