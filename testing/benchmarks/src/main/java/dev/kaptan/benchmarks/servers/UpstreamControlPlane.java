package dev.kaptan.benchmarks.servers;

import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.benchmarks.process.ProcessUsage;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * etcd, kube-apiserver, kube-controller-manager and kube-scheduler. As in a standalone Kaptan
 * cluster, there is no leader election and no client-side rate limit.
 *
 * @param binaries the directory of the Kubernetes programs
 * @param certificates a Kaptan data directory that was created for the API server's port
 */
record UpstreamControlPlane(UpstreamServer api, Path binaries, Path certificates)
        implements ServerUnderTest {

    private static final List<String> COMMON_FLAGS =
            List.of(
                    "--leader-elect=false",
                    "--secure-port=0",
                    "--kube-api-qps=10000",
                    "--kube-api-burst=10000");

    /** Starts the clients after the API server, so that they never back off. */
    @Override
    public ApiServerEndpoint start() throws IOException, InterruptedException {
        var endpoint = api.start();
        launch(
                "kube-controller-manager",
                "--kubeconfig=" + certificates.resolve("controller-manager.conf"),
                "--service-account-private-key-file=" + certificates.resolve("pki/sa.key"),
                "--root-ca-file=" + certificates.resolve("pki/ca.crt"),
                "--use-service-account-credentials",
                "--allocate-node-cidrs",
                "--cluster-cidr=" + SimulatedNodes.podRange(SimulatedNodes.MAX_NODES),
                "--flex-volume-plugin-dir=" + certificates.resolveSibling("flex"));
        launch("kube-scheduler", "--kubeconfig=" + certificates.resolve("scheduler.conf"));
        return endpoint;
    }

    private void launch(String program, String... flags) throws IOException {
        api.launch(
                binaries.resolve(program),
                Stream.concat(Stream.of(flags), COMMON_FLAGS.stream()).toArray(String[]::new));
    }

    @Override
    public void stop() throws InterruptedException {
        api.stop();
    }

    @Override
    public void reset() throws IOException, InterruptedException {
        api.reset();
    }

    @Override
    public List<ProcessUsage> processes() {
        return api.processes();
    }
}
