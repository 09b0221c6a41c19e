package dev.kaptan.cli.command;

import dev.kaptan.network.route.PodNetworkMode;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.manifests.ManifestReconciler;
import dev.kaptan.standalone.config.manifests.ManifestsOptionHandler;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.ports.PortPublisher;
import dev.kaptan.standalone.run.ClusterProcess;
import dev.kaptan.standalone.run.LocalRegistry;
import dev.kaptan.standalone.run.NodeMetadataApplier;
import dev.kaptan.standalone.run.PodNetworkModePublisher;
import dev.kaptan.standalone.run.SurplusNodeRemover;
import dev.kaptan.standalone.run.UiLoginLinkFactory;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.run.status.StatusQuery;
import dev.kaptan.standalone.run.status.StatusReport;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.SupervisorClient;
import dev.kaptan.standalone.supervisor.install.Installation;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Runs a cluster. When it first becomes ready, saves its options and notifies the supervisor. */
final class ClusterRunner implements AutoCloseable {

    private final ClusterConfig config;
    private final ConfigFile configFile;
    private final @Nullable PodNetworkMode mode;
    private final ManifestsOptionHandler manifests;
    private final @Nullable ManifestReconciler reconciler;
    private @Nullable ClusterProcess process;
    private @Nullable PortPublisher publisher;
    private boolean announced;

    ClusterRunner(Path dataDirectory, ClusterConfig config, @Nullable PodNetworkMode mode)
            throws IOException {
        var directory = dataDirectory.toAbsolutePath().normalize();
        this.config = config;
        this.configFile = new ConfigFile(directory);
        this.mode = mode;
        this.manifests = new ManifestsOptionHandler(directory);
        this.reconciler =
                manifests.createReconciler(
                        config.path(ClusterSetting.MANIFESTS), this::openAdminClient);
    }

    /** Blocks until the process is signalled to stop. */
    void run(SurplusNodeRemover removal) throws IOException, InterruptedException {
        if (removal.nodes().isEmpty() || drain(removal)) {
            removal.removeFromHost();
            var options = removal.options();
            process = newProcess(options);
            process.run((pki, readiness) -> {
                try (var admin = openAdminClient()) {
                    var removed = announced ? "" : removal.finish(admin);
                    onReady(options, pki, admin, readiness.without(removal.nodes()), removed);
                }
            });
        }
    }

    private static ClusterProcess newProcess(ClusterOptions options) {
        return new ClusterProcess(
                options,
                StatusQuery.handlers(
                        new ClusterHandle(Installation.current(), options.dataDirectory())));
    }

    /**
     * Starts the cluster with all its nodes, drains the surplus ones and stops it. If the drain
     * fails, the cluster keeps running with all nodes.
     *
     * @return whether the nodes were drained
     */
    private boolean drain(SurplusNodeRemover removal) throws IOException, InterruptedException {
        var drained = new AtomicBoolean();
        var draining = newProcess(removal.optionsBeforeRemoval());
        process = draining;
        draining.run((pki, readiness) -> {
            try (var admin = openAdminClient()) {
                var rejection = announced ? Optional.of("") : removal.drain(admin);
                if (rejection.isPresent()) {
                    onReady(removal.optionsBeforeRemoval(), pki, admin, readiness, rejection.get());
                } else {
                    configFile.write(config);
                    drained.set(true);
                    draining.stop();
                }
            }
        });
        return drained.get();
    }

    /**
     * Called when the cluster is ready, including after each in-process restart, such as a snapshot
     * load.
     */
    private void onReady(
            ClusterOptions options,
            ClusterPki pki,
            KubernetesClient admin,
            ClusterReadiness readiness,
            String note)
            throws IOException, InterruptedException {
        var configured =
                new NodeMetadataApplier(options).apply(admin)
                        + new LocalRegistry(options).sync(admin);
        if (reconciler != null) {
            reconciler.start();
        }
        publishPorts(options);
        if (!announced) {
            announced = true;
            configFile.write(config.with(ClusterSetting.NODES, options.nodes()));
            var summary =
                    options.advertiseAddress() == null
                            ? readiness.describe(options)
                            : readiness.withOtherHosts(admin).describe(options);
            RunClusterCommand.announce(
                    options,
                    options.store(pki),
                    new SupervisorClient.Ready(
                            summary
                                    + PodNetworkModePublisher.publish(admin, mode)
                                    + EngineCommand.notice(options.dataDirectory())
                                    + warnings(options)
                                    + manifests.describe()
                                    + UiLoginLinkFactory.describe(admin)
                                    + note
                                    + configured
                                    + ClusterReadiness.keyFailure(admin)
                                            .map("kaptan: %s%n"::formatted)
                                            .orElse(""),
                            Platform.current().isContainerHost() && readiness.servicesWork()));
        }
    }

    /** Replaces the publisher, whose client does not outlive a restart of the services. */
    private void publishPorts(ClusterOptions options) throws IOException {
        if (publisher != null) {
            publisher.close();
        }
        if (PortPublisher.isNeeded() || !options.features().config().portMappings().isEmpty()) {
            publisher = PortPublisher.start(openAdminClient(), options);
        }
    }

    private KubernetesClient openAdminClient() {
        return Objects.requireNonNull(process).openAdminClient();
    }

    @Override
    public void close() {
        if (publisher != null) {
            publisher.close();
        }
        if (reconciler != null) {
            reconciler.close();
        }
    }

    private static String warnings(ClusterOptions options) throws IOException {
        return StatusReport.hostWarnings(options.dataDirectory()).stream()
                .map("  Warning: %s%n"::formatted)
                .collect(Collectors.joining());
    }
}
