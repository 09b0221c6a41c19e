package dev.kaptan.benchmarks.etcd;

import dev.kaptan.benchmarks.process.ServiceImage;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The command line that starts a store member.
 *
 * @param endpoint the {@code host:port} that clients connect to
 */
record MemberCommandLine(String name, String endpoint, List<String> args) {

    MemberCommandLine {
        args = List.copyOf(args);
    }

    /**
     * Returns the commands that start etcd members. By default, etcd syncs every write before
     * acknowledging it.
     *
     * @param ports the client ports; each member's peer port is its client port plus 1
     */
    static List<MemberCommandLine> etcd(Path binary, Path data, List<Integer> ports) {
        String cluster = cluster("etcd", ports);
        return ports.stream().map(port -> etcd(binary, data, port, cluster)).toList();
    }

    private static MemberCommandLine etcd(Path binary, Path data, int port, String cluster) {
        String client = "http://127.0.0.1:" + port;
        String peer = "http://127.0.0.1:" + (port + 1);
        String name = "etcd-" + port;
        return new MemberCommandLine(
                name,
                "127.0.0.1:" + port,
                List.of(
                        binary.toString(),
                        "--name=" + name,
                        "--data-dir=" + data.resolve(name),
                        "--listen-client-urls=" + client,
                        "--advertise-client-urls=" + client,
                        "--listen-peer-urls=" + peer,
                        "--initial-advertise-peer-urls=" + peer,
                        "--initial-cluster=" + cluster,
                        // Match kube-apiserver's compaction interval.
                        "--auto-compaction-retention=5m",
                        "--log-level=error"));
    }

    /**
     * Returns the commands that start members of the locally built state service.
     *
     * @param ports the client ports; each member uses the next two ports for peers and metrics
     */
    static List<MemberCommandLine> state(
            ServiceImage image, Path data, List<Integer> ports, List<String> options) {
        String cluster = cluster("state", ports);
        var run = new ArrayList<>(List.of("dev.kaptan.state.StateApplication"));
        run.addAll(options);
        var commands = new ArrayList<MemberCommandLine>();
        for (int port : ports) {
            var args = new ArrayList<>(image.command(run));
            args.addAll(
                    List.of(
                            "--server.port=" + (port + 2),
                            "--kaptan.state.allow-anonymous=true",
                            "--kaptan.state.data-dir=" + data.resolve("state-" + port),
                            "--kaptan.state.listen=127.0.0.1:" + port));
            if (ports.size() > 1) {
                args.addAll(
                        List.of(
                                "--kaptan.state.name=state-" + port,
                                "--kaptan.state.peer-listen=127.0.0.1:" + (port + 1),
                                "--kaptan.state.initial-cluster=" + cluster));
            }
            commands.add(new MemberCommandLine("kaptan-" + port, "127.0.0.1:" + port, args));
        }
        return commands;
    }

    private static String cluster(String prefix, List<Integer> ports) {
        return ports.stream()
                .map(port -> "%s-%d=http://127.0.0.1:%d".formatted(prefix, port, port + 1))
                .collect(Collectors.joining(","));
    }
}
