package dev.kaptan.differential;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.intercept.Caller;
import dev.kaptan.observation.cluster.TestCluster;

/**
 * Kaptan's API server in this JVM, on a loopback port, with the same settings as {@link
 * UpstreamControlPlane}.
 */
public final class KaptanControlPlane implements AutoCloseable {
    private final HttpListener listener = HttpListener.onLoopback();
    private final TestCluster cluster;
    private final ApiClient client = new ApiClient(url(), "");

    /** Starts the API server without controllers. */
    public KaptanControlPlane(KubernetesRelease release) {
        this(release, UpstreamControlPlane.SERVICE_RANGES);
    }

    public KaptanControlPlane(KubernetesRelease release, String serviceRanges) {
        cluster =
                new TestCluster(
                        clock ->
                                InMemoryServerSettings.of(clock, listener.port(), true)
                                        .with(release)
                                        .withServiceCidr(serviceRanges),
                        // Upstream has no counterpart of this controller.
                        KaptanCluster.builder().disable("default-storageclass-controller"));
        var administrator = Caller.administrator("differential", Caller.Role.SETUP);
        listener.start(cluster.handler(administrator));
    }

    public String url() {
        return listener.url();
    }

    public TestCluster cluster() {
        return cluster;
    }

    public ApiClient client() {
        return client;
    }

    @Override
    public void close() {
        client.close();
        listener.close();
        cluster.close();
    }
}
