package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.exploration.cluster.TestCluster;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.junit.internal.ClusterBackend;
import dev.kaptan.junit.internal.ClusterProvider;
import dev.kaptan.junit.internal.ExplorationBackend;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.RunSettings;
import dev.kaptan.testcluster.node.ContainerRules;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Set;

/** The entry point that kaptan-junit calls across its class loader boundary. */
public final class JunitClusterProvider implements ClusterProvider {

    private final DefaultClientRouter defaultClients = new DefaultClientRouter();

    @Override
    public ClusterBackend start(
            int nodes,
            boolean rbac,
            Set<String> disabled,
            String kubernetesVersion,
            String ipFamily,
            @Nullable Path file,
            @Nullable String passphrase) {
        var family = ClusterIpFamily.parse(ipFamily);
        var release =
                kubernetesVersion.isEmpty()
                        ? KubernetesRelease.DEFAULT
                        : KubernetesRelease.parse(kubernetesVersion);
        var builder = KaptanCluster.builder().simulatedNodes(nodes).disable(disabled);
        if (file != null) {
            builder.from(file, passphrase);
        }
        var containerRules = new ContainerRules();
        var listener = HttpListener.onLoopback();
        try {
            var cluster =
                    new TestCluster(
                            clock ->
                                    InMemoryServerSettings.of(clock, listener.port(), rbac)
                                            .with(release)
                                            .with(family),
                            builder,
                            containerRules);
            cluster.enableComponents();
            if (file != null) {
                cluster.nodes(); // no request will ask for the components that its objects need
            }
            return new JunitCluster(cluster, containerRules, listener, defaultClients);
        } catch (RuntimeException | Error failure) {
            listener.close();
            throw failure;
        }
    }

    @Override
    public ExplorationBackend explore(ExploredTest.Factory tests, RunSettings settings) {
        return new JunitExploration(tests, settings);
    }

    @Override
    public ClusterBackend connect(String kubeconfig) {
        return new RemoteCluster(kubeconfig, defaultClients);
    }

    @Override
    public String defaultUrl() {
        return defaultClients.url();
    }
}
