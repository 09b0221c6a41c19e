package dev.kaptan.gateway;

import dev.kaptan.gateway.etcd.EtcdEndpoints;
import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.FreePort;
import dev.kaptan.testing.Polling;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Members of the etcd in {@code KAPTAN_ETCD_BIN} on loopback, with an operator's tools. */
final class EtcdCluster implements AutoCloseable {
    static final int QUOTA_BYTES = 8 << 20;

    private static final Path PROGRAMS =
            Path.of(
                    System.getenv()
                            .getOrDefault(
                                    "KAPTAN_ETCD_BIN", "/usr/local/lib/kaptan-test/etcd-3.5"));
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Path directory;
    private final List<Member> members;

    EtcdCluster(Path directory, int size) {
        this.directory = directory;
        members = IntStream.range(0, size).mapToObj(index -> new Member("m" + index)).toList();
        members.forEach(each -> each.start("new"));
        awaitHealth();
    }

    EtcdEndpoints endpoints() {
        return new EtcdEndpoints(
                members.stream().map(each -> URI.create(each.client)).toList(), null);
    }

    List<Member> members() {
        return members;
    }

    void awaitHealth() {
        members.forEach(each -> each.ctl("endpoint", "health"));
    }

    private static ExternalCommand command(String program, Stream<String> arguments) {
        return ExternalCommand.of(
                Stream.concat(Stream.of(PROGRAMS.resolve(program).toString()), arguments)
                        .toArray(String[]::new));
    }

    /** One member, whose addresses stay when its data is replaced. */
    final class Member {
        private final String name;
        private final String client = "http://127.0.0.1:" + FreePort.any();
        private final String peer = "http://127.0.0.1:" + FreePort.any();
        private int generation;
        private ExternalCommand.BackgroundProcess process;

        private Member(String name) {
            this.name = name;
        }

        private Stream<String> identity(String... more) {
            var all =
                    members.stream()
                            .map(each -> each.name + "=" + each.peer)
                            .collect(Collectors.joining(","));
            return Stream.concat(
                    Stream.of(
                            "--name=" + name,
                            "--data-dir=" + directory.resolve(name + "-" + generation),
                            "--initial-cluster=" + all,
                            "--initial-advertise-peer-urls=" + peer),
                    Stream.of(more));
        }

        void start(String clusterState) {
            process =
                    command(
                                    "etcd",
                                    identity(
                                            "--initial-cluster-state=" + clusterState,
                                            "--listen-peer-urls=" + peer,
                                            "--listen-client-urls=" + client,
                                            "--advertise-client-urls=" + client,
                                            "--quota-backend-bytes=" + QUOTA_BYTES,
                                            "--log-level=error"))
                            .start();
        }

        void kill() {
            process.close();
        }

        /** Runs etcdctl until it succeeds, and returns its output. */
        String ctl(String... arguments) {
            var command =
                    command(
                            "etcdctl",
                            Stream.concat(
                                    Stream.of("--endpoints=" + client), Stream.of(arguments)));
            return Polling.await(command.args().toString(), TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> command.run(TIMEOUT), result -> result.exitCode() == 0)
                    .output();
        }

        long status(String field) {
            return Long.parseUnsignedLong(
                    ctl("endpoint", "status", "-w=fields")
                            .replaceFirst("(?s).*?\"" + field + "\" : (\\d+).*", "$1"));
        }

        /** Replaces it with a new member without data, through another one. */
        void replace(Member other) {
            long id = status("MemberID");
            kill();
            other.ctl("member", "remove", Long.toHexString(id));
            other.ctl("member", "add", name, "--peer-urls=" + peer);
            generation++;
            start("existing");
        }

        void restore(Path snapshot, String... options) {
            kill();
            generation++;
            command(
                            "etcdutl",
                            Stream.concat(
                                    Stream.of("snapshot", "restore", snapshot.toString()),
                                    identity(options)))
                    .run(TIMEOUT)
                    .orThrow();
            start("new");
        }
    }

    @Override
    public void close() {
        members.forEach(Member::kill);
    }
}
