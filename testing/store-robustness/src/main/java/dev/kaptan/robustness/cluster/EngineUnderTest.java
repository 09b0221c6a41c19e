package dev.kaptan.robustness.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** A store implementation whose members run as processes. */
public interface EngineUnderTest {

    /** Returns the command line that starts a member. */
    List<String> command(MemberLaunchSpec launch);

    /** Returns whether the members replicate among themselves rather than through a database. */
    default boolean usesRaft() {
        return true;
    }

    private static String initialCluster(MemberLaunchSpec launch) {
        return launch.peers().stream()
                .map(peer -> peer.name() + "=" + peer.url())
                .collect(Collectors.joining(","));
    }

    private static String initialClusterState(MemberLaunchSpec launch) {
        return launch.joining() ? "existing" : "new";
    }

    /** Upstream etcd, which serves as the reference for validating the checks themselves. */
    record EtcdEngine(Path binary) implements EngineUnderTest {

        /** The path at which {@code tools/install-test-tools} installs the etcd binary. */
        public static final Path INSTALLED =
                Path.of(
                        Objects.requireNonNullElse(
                                System.getenv("KAPTAN_ETCD_BIN"),
                                "/usr/local/lib/kaptan-test/etcd-3.5"),
                        "etcd");

        public EtcdEngine {
            if (!Files.isExecutable(binary)) {
                throw new IllegalArgumentException(
                        "there is no etcd at " + binary + "; specify one with --etcd");
            }
        }

        @Override
        public List<String> command(MemberLaunchSpec launch) {
            var client = "http://127.0.0.1:" + launch.clientPort();
            return List.of(
                    binary.toString(),
                    "--name=" + launch.name(),
                    "--data-dir=" + launch.directory().resolve(MemberLaunchSpec.DATA),
                    "--listen-client-urls=" + client,
                    "--advertise-client-urls=" + client,
                    "--listen-peer-urls=http://127.0.0.1:" + launch.peerPort(),
                    "--initial-advertise-peer-urls=" + ownPeer(launch).url(),
                    "--initial-cluster=" + initialCluster(launch),
                    "--initial-cluster-state=" + initialClusterState(launch),
                    "--snapshot-count=1000",
                    "--logger=zap");
        }

        private static MemberLaunchSpec.Peer ownPeer(MemberLaunchSpec launch) {
            return launch.peers().stream()
                    .filter(peer -> peer.name().equals(launch.name()))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /**
     * Kaptan's state service. It uses its own Raft log unless the settings select another engine.
     *
     * @param settings additional properties, for example small log files for frequent snapshots
     */
    record KaptanEngine(String classPath, Map<String, String> settings) implements EngineUnderTest {

        /** The main class, as a string because this module must not depend on the store's code. */
        private static final String MAIN = "dev.kaptan.state.StateApplication";

        public KaptanEngine {
            settings = Map.copyOf(settings);
        }

        /** Creates an engine that uses a new schema in an existing PostgreSQL database. */
        public static KaptanEngine onPostgresql(
                String classPath, String url, String username, String password) {
            var settings = new HashMap<>(postgresql(username, password));
            settings.put("postgresql.url", url);
            return new KaptanEngine(classPath, settings);
        }

        /**
         * Creates an engine that uses a new schema in the {@link PostgresContainer} that the test
         * run starts.
         */
        public static KaptanEngine onDatabase(String classPath) {
            return new KaptanEngine(
                    classPath, postgresql(PostgresContainer.NAME, PostgresContainer.NAME));
        }

        private static Map<String, String> postgresql(String username, String password) {
            var schema = "robustness_" + System.currentTimeMillis();
            return Map.of(
                    "engine", "postgresql",
                    "postgresql.username", username,
                    "postgresql.password", password,
                    "postgresql.schema", schema);
        }

        @Override
        public boolean usesRaft() {
            return !settings.containsKey("engine");
        }

        @Override
        public List<String> command(MemberLaunchSpec launch) {
            var command =
                    new ArrayList<>(
                            List.of(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-Xmx512m",
                                    "-XX:TieredStopAtLevel=1",
                                    "-XX:+UseSerialGC",
                                    "--enable-native-access=ALL-UNNAMED",
                                    "--sun-misc-unsafe-memory-access=allow",
                                    "-cp",
                                    classPath,
                                    MAIN,
                                    "--server.port=0",
                                    "--kaptan.state.name=" + launch.name(),
                                    "--kaptan.state.allow-anonymous=true",
                                    "--kaptan.state.listen=127.0.0.1:" + launch.clientPort(),
                                    "--kaptan.state.data-dir="
                                            + launch.directory().resolve(MemberLaunchSpec.DATA),
                                    "--kaptan.state.history-retention=24h",
                                    "--kaptan.state.segment-size=8MB",
                                    "--kaptan.state.snapshot-every=1MB"));
            if (launch.peers().size() > 1 && usesRaft()) {
                command.add("--kaptan.state.peer-listen=127.0.0.1:" + launch.peerPort());
                command.add("--kaptan.state.initial-cluster=" + initialCluster(launch));
                command.add("--kaptan.state.initial-cluster-state=" + initialClusterState(launch));
            }
            if (launch.databasePort() != 0) {
                command.add(
                        "--kaptan.state.postgresql.url="
                                + PostgresContainer.url(launch.databasePort()));
            }
            settings.forEach((name, value) -> command.add("--kaptan.state." + name + "=" + value));
            return command;
        }
    }
}
