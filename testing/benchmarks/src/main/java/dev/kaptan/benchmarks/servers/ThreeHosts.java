package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.network.NetworkNamespaceHost;
import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.service.Cleanups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A control plane on three network namespaces behind one bridge. Each has an API server, and the
 * store member that this server uses.
 */
final class ThreeHosts {

    static final int COUNT = 3;

    private static final int PORT = 6443;

    private final int network;
    private final Path directory;
    private final Path etcd;
    private final Cleanups cleanups;
    private final List<NetworkNamespaceHost> hosts = new ArrayList<>();
    private final List<String> etcdctl = new ArrayList<>();
    private final List<ApiServerEndpoint> servers = new ArrayList<>();

    /**
     * @param network a digit that no other instance has
     */
    ThreeHosts(int network, Path directory, Path etcd, Cleanups cleanups)
            throws IOException, InterruptedException {
        this.network = network;
        this.directory = Files.createDirectory(directory.resolve("side-" + network));
        this.etcd = etcd;
        this.cleanups = cleanups;
        etcdctl.add(etcd.resolveSibling("etcdctl").toString());
        var bridge = "bridge" + network;
        ip("link add %s up type bridge", bridge);
        ip("address add 198.18.%d.254/24 dev %s", network, bridge);
        for (int i = 0; i < COUNT; i++) {
            var host = cleanups.own(NetworkNamespaceHost.create(link(i)));
            hosts.add(host);
            host.sh(
                    """
                    ip link add lan up type veth peer name %s netns %d
                    ip address add %s/24 dev lan
                    ip route add default via 198.18.%d.254
                    """
                            .formatted(
                                    link(i), ProcessHandle.current().pid(), address(i), network));
            ip("link set %s master %s up", link(i), bridge);
        }
    }

    private static void ip(String arguments, Object... values)
            throws IOException, InterruptedException {
        LocalCommandRunner.run(("ip " + arguments.formatted(values)).split(" "));
    }

    private String link(int host) {
        return "host" + network + host;
    }

    private String address(int host) {
        return "198.18.%d.%d".formatted(network, host + 1);
    }

    Path data(int host) {
        return directory.resolve(link(host));
    }

    /** Sets the hosts up as a user does, with simulated containers. */
    void startKaptan(Path command) throws IOException, InterruptedException {
        var words = List.of("init", "--control-plane");
        for (int i = 0; i < COUNT; i++) {
            int host = i;
            cleanups.add(() -> kaptan(command, host, List.of("down")));
            var start = new ArrayList<>(words);
            start.addAll(List.of("--engine=simulated", "--no-autostart", "--node-name=" + link(i)));
            var output = kaptan(command, i, start);
            if (i == 0) {
                var join =
                        output.lines()
                                .filter(line -> line.contains("--certificate-key"))
                                .findFirst();
                words = Stream.of(join.orElseThrow().strip().split(" ")).skip(1).toList();
            }
        }
        var pki = data(0).resolve("pki");
        etcdctl.addAll(
                List.of(
                        "--endpoints=https://127.0.0.1:2379",
                        "--cacert=" + pki.resolve("etcd/ca.crt"),
                        "--cert=" + pki.resolve("apiserver-etcd-client.crt"),
                        "--key=" + pki.resolve("apiserver-etcd-client.key")));
        connect(data(0));
    }

    /** Each host has its own /var/lib, where the clusters of a host reserve their ranges. */
    private String kaptan(Path command, int host, List<String> words)
            throws IOException, InterruptedException {
        var shared = Files.createDirectories(directory.resolve("lib-" + host));
        var all = new ArrayList<>(List.of("unshare", "--mount", "sh", "-ec"));
        all.addAll(
                List.of(
                        "mount --bind \"$0\" /var/lib; exec \"$@\"",
                        shared.toString(),
                        command.toString()));
        all.addAll(words);
        all.add("--data-dir=" + data(host));
        return LocalCommandRunner.run(hosts.get(host).inNamespace(all));
    }

    /**
     * Starts kubeadm's stacked topology with default timeouts, without TLS on etcd.
     *
     * @param certificates a Kaptan data directory whose keys are reused
     */
    void startKubernetes(Path apiServer, Path certificates)
            throws IOException, InterruptedException {
        var store = "http://127.0.0.1:2379";
        var members =
                IntStream.range(0, COUNT)
                        .mapToObj(i -> link(i) + "=" + peerUrl(i))
                        .collect(Collectors.joining(","));
        for (int i = 0; i < COUNT; i++) {
            launch(
                    i,
                    etcd,
                    "--name=" + link(i),
                    "--data-dir=" + data(i),
                    "--listen-client-urls=" + store,
                    "--advertise-client-urls=" + store,
                    "--listen-peer-urls=" + peerUrl(i),
                    "--initial-advertise-peer-urls=" + peerUrl(i),
                    "--initial-cluster=" + members);
        }
        for (int i = 0; i < COUNT; i++) {
            launch(
                    i,
                    apiServer,
                    UpstreamServer.apiServerOptions(certificates, store, address(i), PORT));
        }
        connect(certificates);
    }

    private String peerUrl(int host) {
        return "http://" + address(host) + ":2380";
    }

    private void launch(int host, Path program, String... options) throws IOException {
        var command = Stream.concat(Stream.of(program.toString()), Stream.of(options)).toList();
        var log = directory.resolve(program.getFileName() + "-" + host + ".log");
        var process =
                new ProcessBuilder(hosts.get(host).inNamespace(command))
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        cleanups.add(() -> process.destroyForcibly().waitFor());
    }

    private void connect(Path certificates) throws IOException, InterruptedException {
        var endpoint = ApiServerEndpoint.of(PORT, certificates.resolve("kubeconfig"));
        for (int i = 0; i < COUNT; i++) {
            servers.add(endpoint.at(address(i)));
        }
        awaitReady();
    }

    ApiServerEndpoint server(int host) {
        return servers.get(host);
    }

    void awaitReady() throws IOException, InterruptedException {
        for (var server : servers) {
            server.await("/readyz");
            server.await("/api/v1/namespaces/default");
        }
    }

    /** Returns the host of the store's leader. */
    int leader() throws IOException, InterruptedException {
        var status = Stream.concat(etcdctl.stream(), Stream.of("endpoint", "status")).toList();
        for (int i = 0; i < COUNT; i++) {
            // The columns are the endpoint, ID, version, size, and whether the member leads.
            if (LocalCommandRunner.run(hosts.get(i).inNamespace(status))
                    .split(", ", -1)[4]
                    .equals("true")) {
                return i;
            }
        }
        throw new IllegalStateException("the store has no leader");
    }

    /** Drops a host's packets without any error for its peers, as a power loss does. */
    void setConnected(int host, boolean connected) throws IOException, InterruptedException {
        ip("link set %s %s", link(host), connected ? "up" : "down");
    }
}
