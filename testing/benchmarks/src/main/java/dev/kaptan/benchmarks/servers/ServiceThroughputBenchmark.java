package dev.kaptan.benchmarks.servers;

import static dev.kaptan.benchmarks.servers.GrowthTable.seconds;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kaptan.benchmarks.Benchmark;
import dev.kaptan.benchmarks.BenchmarkReport;
import dev.kaptan.benchmarks.ClosedLoopLoad;
import dev.kaptan.benchmarks.servers.GrowthTable.Results;
import dev.kaptan.benchmarks.servers.TargetTable.Target;
import dev.kaptan.runtime.builtin.BuiltInImage;

import io.fabric8.kubernetes.client.readiness.Readiness;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;

/**
 * Sends traffic from the node through the ClusterIP of the last of many Services to a real Pod:
 * short HTTP connections, and one long stream. Kubernetes has kube-proxy in nftables mode.
 */
@Command(
        name = "service-throughput",
        description = "Connections and bytes through a Service, beside kube-proxy (root)")
public final class ServiceThroughputBenchmark implements Benchmark {

    private static final int HTTP = 80;
    private static final int STREAM = 81;
    private static final String POD =
            """
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"server","labels":{"app":"server"}},"spec":{
             "terminationGracePeriodSeconds":0,"volumes":[{"name":"busybox","hostPath":{"path":"%1$s"}}],
             "containers":[{"name":"http","image":"%2$s"},{"name":"stream","image":"%2$s",
              "command":["/busybox","nc","-ll","-p","81","-e","/busybox","dd","if=/dev/zero","bs=1M"],
              "volumeMounts":[{"name":"busybox","mountPath":"/busybox"}]}]}}
            """;
    private static final String SERVICE =
            """
            {"apiVersion":"v1","kind":"Service","metadata":{"name":"service-%d"},"spec":{
             "selector":{"app":"server"},"ports":[{"name":"http","port":80},{"name":"stream","port":81}]}}
            """;
    private static final byte[] REQUEST = "GET / HTTP/1.0\r\n\r\n".getBytes(US_ASCII);
    private static final int CLIENTS = 4;

    /** Lets the controllers and the proxy finish with the other Services. */
    private static final Duration SETTLE = Duration.ofSeconds(3);

    private record Result(double connections, double stream) {}

    @Mixin private final ControlPlaneOptions options = new ControlPlaneOptions();

    @Option(names = "--services", description = "The smaller of two sizes")
    private int services = 100;

    @Option(names = "--connections")
    private int connections = 10_000;

    @Option(names = "--gigabytes")
    private int gigabytes = 4;

    @Option(names = "--busybox", paramLabel = "FILE", description = "A statically linked BusyBox")
    private Path busybox = Path.of("/bin/busybox");

    @Override
    public BenchmarkReport run() throws IOException, InterruptedException {
        try (var planes = new ControlPlanes(options, "embedded", UpstreamNode.isolated(), null)) {
            planes.prepare(cluster -> RequestRates.measure(cluster, RequestRates.CLIENTS));
            var results = Results.of(planes, services, this::measure);
            var table = new GrowthTable(planes.sides());
            var what = String.format(Locale.ROOT, "%,d connections", connections);
            table.add(what, "Services", results, Result::connections, Target.atMost(1));
            table.add(
                    gigabytes + " GB in one connection",
                    "Services",
                    results,
                    Result::stream,
                    Target.atMost(1));
            return table.report();
        }
    }

    private Result measure(RunningCluster cluster, int count)
            throws IOException, InterruptedException {
        var address = createServices(cluster, count);
        RunningCluster.await(
                "the last Service", () -> accepts(address, HTTP) && accepts(address, STREAM));
        Thread.sleep(SETTLE);
        ClosedLoopLoad.times(connections, CLIENTS, (_, _) -> request(address));
        var load = ClosedLoopLoad.times(connections, CLIENTS, (_, _) -> request(address));
        var result = new Result(connections / load.perSecond(), seconds(() -> download(address)));
        cluster.deletePods();
        return result;
    }

    /** Returns the ClusterIP of the last. */
    private String createServices(RunningCluster cluster, int count)
            throws IOException, InterruptedException {
        cluster.endpoint().await("/api/v1/namespaces/default/serviceaccounts/default");
        cluster.post(RunningCluster.PODS, POD.formatted(busybox, BuiltInImage.HELLO.reference()));
        cluster.awaitPod("server", Readiness::isPodReady);
        if (cluster.server() instanceof UpstreamNode upstream) {
            upstream.startKubeProxy();
        }
        for (int i = 1; i <= count; i++) {
            cluster.post("/api/v1/namespaces/default/services", SERVICE.formatted(i));
        }
        return cluster.client()
                .services()
                .inNamespace("default")
                .withName("service-" + count)
                .require()
                .getSpec()
                .getClusterIP();
    }

    private static boolean accepts(String address, int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, port), 200);
            return true;
        } catch (IOException noRulesYet) {
            return false;
        }
    }

    private static void request(String address) throws IOException {
        try (var socket = new Socket(address, HTTP)) {
            socket.setSoLinger(true, 0); // leaves no sockets in TIME_WAIT
            socket.getOutputStream().write(REQUEST);
            var response = new String(socket.getInputStream().readAllBytes(), US_ASCII);
            if (!response.contains("Hello")) {
                throw new IOException("the Pod has responded with: " + response);
            }
        }
    }

    private void download(String address) throws IOException {
        try (var socket = new Socket(address, STREAM)) {
            var buffer = new byte[1 << 17];
            for (long left = gigabytes * 1_000_000_000L; left > 0; left -= buffer.length) {
                if (socket.getInputStream().readNBytes(buffer, 0, buffer.length) < buffer.length) {
                    throw new IOException("the stream has ended early");
                }
            }
        }
    }
}
