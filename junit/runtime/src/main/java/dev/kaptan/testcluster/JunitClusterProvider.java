package dev.kaptan.testcluster;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.http.HttpListener;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.junit.internal.ClusterBackend;
import dev.kaptan.junit.internal.ClusterProvider;
import dev.kaptan.junit.internal.ClusterSettings;
import dev.kaptan.junit.internal.ExplorationBackend;
import dev.kaptan.junit.internal.ExplorationSettings;
import dev.kaptan.junit.internal.ExploredTest;
import dev.kaptan.junit.internal.RehearsalSettings;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.controller.ControllerPlugin;
import dev.kaptan.rehearsal.UpgradeRehearsal;
import dev.kaptan.rehearsal.report.RehearsalRenderer;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.ToolSettings;
import dev.kaptan.service.FileLimit;
import dev.kaptan.testcluster.node.ContainerRules;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** The entry point that kaptan-junit calls across its class loader boundary. */
public final class JunitClusterProvider implements ClusterProvider {

    private final DefaultClientRouter defaultClients = new DefaultClientRouter();

    @Override
    public ClusterBackend start(ClusterSettings settings) {
        var family = ClusterIpFamily.parse(settings.ipFamily());
        var release =
                settings.kubernetesVersion().isEmpty()
                        ? KubernetesRelease.DEFAULT
                        : KubernetesRelease.parse(settings.kubernetesVersion());
        var plugins = settings.plugins().stream().map(Plugin.class::cast).toList();
        var builder =
                KaptanCluster.builder()
                        .nodes(settings.nodes())
                        .disable(settings.disabled())
                        .plugins(plugins);
        var file = settings.file();
        if (file != null) {
            builder.from(file, settings.passphrase());
        }
        var containerRules = new ContainerRules();
        var listener = HttpListener.onLoopback();
        try {
            var cluster =
                    new TestCluster(
                            clock ->
                                    InMemoryServerSettings.of(
                                                    clock, listener.port(), settings.rbac())
                                            .with(release)
                                            .with(family),
                            builder,
                            containerRules,
                            settings.clock());
            cluster.enableComponents();
            if (file != null || plugins.stream().anyMatch(ControllerPlugin.class::isInstance)) {
                cluster.nodes(); // no request will ask for the components that these need
            }
            return new JunitCluster(cluster, containerRules, listener, defaultClients);
        } catch (RuntimeException | Error failure) {
            listener.close();
            throw failure;
        }
    }

    @Override
    public ExplorationBackend explore(ExploredTest.Factory tests, ExplorationSettings settings) {
        return new JunitExploration(tests, settings);
    }

    @Override
    public @Nullable String rehearse(RehearsalSettings settings)
            throws IOException, InterruptedException {
        var tool = settings.tool();
        var releases =
                settings.kubernetesVersions().stream().map(KubernetesRelease::parse).toList();
        var baseline = settings.baseline();
        var report =
                new UpgradeRehearsal(
                                new UpgradeRehearsal.Versions(
                                        settings.versions(), null, List.of(), List.of()),
                                new ToolSettings(
                                        "helm",
                                        "kubectl",
                                        tool.release(),
                                        tool.namespace(),
                                        tool.values(),
                                        tool.assignments(),
                                        tool.options()),
                                new UpgradeRehearsal.ClusterOptions(
                                        releases.isEmpty()
                                                ? List.of(KubernetesRelease.DEFAULT)
                                                : releases,
                                        1,
                                        null,
                                        settings.setup()),
                                null,
                                settings.rollback())
                        .run(
                                RehearsalReport.Policy.of(
                                        baseline == null
                                                ? Baseline.NONE
                                                : Baseline.parse(
                                                        FileLimit.MANIFEST.readString(baseline)),
                                        List.of()),
                                null);
        return report.outcome() == RehearsalReport.Outcome.SAFE
                ? null
                : RehearsalRenderer.text(report);
    }

    @Override
    public ClusterBackend connect(String kubeconfig) {
        return new RemoteCluster(kubeconfig, defaultClients);
    }

    @Override
    public String defaultUrl() {
        return defaultClients.url();
    }

    @Override
    public String readManifest(InputStream in, String name) throws IOException {
        return FileLimit.MANIFEST.readString(in, name);
    }
}
