package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.LocalCommandRunner;
import dev.kaptan.benchmarks.process.ProcessUsage;
import dev.kaptan.runtime.adapter.GoArchitectures;
import dev.kaptan.runtime.builtin.BuiltInImage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * Upstream's control plane with a kubelet on containerd, but without DNS. It writes below {@code
 * /run} and {@code /var}, so it needs {@code testing/benchmarks/isolate}.
 *
 * @param cgroup an existing parent for the kubelet's cgroups
 * @param plugins the directory of the CNI plugins
 */
record UpstreamNode(UpstreamControlPlane plane, String cgroup, Path plugins)
        implements ServerUnderTest {

    private static final String CONTAINERD =
            """
            version = 2
            root = "%1$s/containerd"
            [plugins."io.containerd.internal.v1.opt"]
            path = "%1$s/opt"
            [plugins."io.containerd.grpc.v1.cri"]
            sandbox_image = "%2$s"
            restrict_oom_score_adj = true
            [plugins."io.containerd.grpc.v1.cri".cni]
            bin_dir = "%3$s"
            conf_dir = "%1$s"
            """;
    private static final String NETWORK =
            """
            {"cniVersion":"1.0.0","name":"upstream","plugins":[
             {"type":"bridge","bridge":"upstream","isDefaultGateway":true,
              "ipam":{"type":"host-local","subnet":"198.51.100.0/24"}},
             {"type":"portmap","capabilities":{"portMappings":true}}]}
            """;

    /** The feature gate lets the kubelet go on if it may not raise limits or lower OOM scores. */
    private static final String KUBELET =
            """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            cgroupRoot: /%s
            featureGates: {KubeletInUserNamespace: true}
            protectKernelDefaults: true
            failCgroupV1: false
            failSwapOn: false
            resolvConf: ""
            evictionHard: {memory.available: 100Mi}
            imageGCHighThresholdPercent: 100
            containerLogMaxSize: 20Gi
            authentication: {anonymous: {enabled: true}}
            authorization: {mode: AlwaysAllow}
            """;

    /**
     * Returns a function that adds a node to a control plane.
     *
     * @throws IllegalArgumentException outside of {@code testing/benchmarks/isolate}
     */
    static Function<UpstreamControlPlane, ServerUnderTest> isolated() {
        var cgroup = System.getenv("KAPTAN_BENCHMARK_CGROUP");
        var plugins = System.getenv("KAPTAN_BENCHMARK_CNI");
        if (cgroup == null || plugins == null) {
            throw new IllegalArgumentException(
                    "the kubelet would change this host: run this in testing/benchmarks/isolate");
        }
        return plane -> new UpstreamNode(plane, cgroup, Path.of(plugins));
    }

    /** Returns the API server and the kubelet, which follow containerd and etcd. */
    List<ProcessUsage> streamingProcesses() {
        return List.of(processes().get(2), processes().getLast());
    }

    /** Starts kube-proxy beside the running kubelet, and returns the two processes. */
    List<ProcessUsage> startKubeProxy() throws IOException {
        var kubelet = processes().getLast();
        plane.api()
                .launch(
                        plane.binaries().resolve("kube-proxy"),
                        "--kubeconfig=" + plane.certificates().resolve("kubeconfig"),
                        "--proxy-mode=nftables",
                        "--oom-score-adj=0",
                        "--conntrack-max-per-core=0",
                        "--conntrack-tcp-timeout-established=0",
                        "--conntrack-tcp-timeout-close-wait=0");
        return List.of(kubelet, processes().getLast());
    }

    /** containerd starts beside the API server, and the kubelet beside its other clients. */
    @Override
    public ApiServerEndpoint start() throws IOException, InterruptedException {
        var api = plane.api();
        boolean isNew = !Files.exists(api.directory());
        if (isNew) {
            configure(Files.createDirectories(api.directory()));
        }
        api.launch(Path.of("containerd"), "--config=" + api.directory().resolve("containerd.toml"));
        var endpoint = plane.start();
        if (isNew) {
            importImages(api.directory());
        }
        api.launch(
                plane.binaries().resolve("kubelet"),
                "--config=" + api.directory().resolve("kubelet.yaml"),
                "--kubeconfig=" + plane.certificates().resolve("kubeconfig"));
        return endpoint;
    }

    private void configure(Path directory) throws IOException {
        Files.writeString(
                directory.resolve("containerd.toml"),
                CONTAINERD.formatted(directory, BuiltInImage.PAUSE.reference(), plugins));
        Files.writeString(directory.resolve("network.conflist"), NETWORK);
        Files.writeString(directory.resolve("kubelet.yaml"), KUBELET.formatted(cgroup));
    }

    private static void importImages(Path directory) throws IOException, InterruptedException {
        var architecture = GoArchitectures.architecture(System.getProperty("os.arch"));
        for (var image : BuiltInImage.values()) {
            var archive =
                    Files.write(directory.resolve(image + ".tar"), image.archive(architecture));
            LocalCommandRunner.run("ctr", "-n", "k8s.io", "images", "import", archive.toString());
        }
    }

    @Override
    public void stop() throws InterruptedException {
        plane.stop();
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        plane.reset();
    }

    @Override
    public List<ProcessUsage> processes() {
        return plane.processes();
    }
}
