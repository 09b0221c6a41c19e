package dev.kaptan.standalone.run;

import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.UserException;
import dev.kaptan.network.route.PodNetworkMode;
import dev.kaptan.standalone.config.ClusterFlags;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.EtcdOptions;
import dev.kaptan.standalone.config.manifests.ManifestReconciler;
import dev.kaptan.standalone.config.manifests.ManifestsOptionHandler;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.engine.EngineNotices;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneJoinData;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.Platform;
import dev.kaptan.standalone.ports.PortPublisher;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.run.status.StartupReport;
import dev.kaptan.standalone.run.status.StatusQuery;
import dev.kaptan.standalone.run.status.StatusReport;
import dev.kaptan.standalone.supervisor.ClusterHandle;
import dev.kaptan.standalone.supervisor.install.Installation;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** Runs a cluster. When it first becomes ready, saves its options and notifies the supervisor. */
public final class ClusterRunner implements AutoCloseable {

    private final Instant started = Instant.now();
    private final ClusterConfig config;
    private final ConfigFile configFile;
    private final @Nullable PodNetworkMode mode;
    private final ManifestsOptionHandler manifests;
    private final @Nullable ManifestReconciler reconciler;
    private @Nullable ClusterProcess process;
    private @Nullable PortPublisher publisher;
    private @Nullable PodTrafficController traffic;
    private boolean announced;

    private ClusterRunner(Path dataDirectory, ClusterConfig config, @Nullable PodNetworkMode mode)
            throws IOException {
        var directory = dataDirectory.toAbsolutePath().normalize();
        this.config = config;
        this.configFile = new ConfigFile(directory);
        this.mode = mode;
        this.manifests = new ManifestsOptionHandler(directory);
        this.reconciler =
                manifests.createReconciler(
                        config.paths(ClusterSetting.MANIFESTS), this::openAdminClient);
    }

    /** Blocks until the process is signalled to stop. */
    public static void run(ClusterFlags flags) throws IOException, InterruptedException {
        var dataDirectory = flags.directory();
        if (ControlPlaneJoinData.isPartiallySaved(dataDirectory)) {
            throw new UserException(
                    "joining the control plane was interrupted: run kaptan join again, or"
                            + " kaptan reset");
        }
        ManifestsOptionHandler.requireExisting(flags.get(ClusterSetting.MANIFESTS));
        new DiskReserve(dataDirectory).requireSpaceToStart();
        var existing = new ExistingClusterCheck(new DataDirectoryLayout(dataDirectory));
        existing.requireKeysAndMetadata();
        var resolver = new ClusterOptionsResolver(flags);
        var config = resolver.config();
        if (EtcdOptions.endpoints(config) == null) {
            existing.requireStore();
        }
        existing.requireLocation();
        existing.expectClusterInStore(flags.saved(), config);
        var layout = new DataDirectoryLayout(dataDirectory);
        layout.recordNodeNames(layout.nodeNamesAtStart(config.nodeNames()));
        var mode = resolver.podNetwork(config);
        var removal = SurplusNodeRemover.of(resolver.options(config));
        try (var start = new ClusterRunner(dataDirectory, config, mode)) {
            start.serve(removal);
        }
    }

    private void serve(SurplusNodeRemover removal) throws IOException, InterruptedException {
        if (removal.nodes().isEmpty() || drain(removal)) {
            removal.removeFromHost();
            var options = removal.options();
            process = newProcess(options);
            process.run((pki, readiness) -> {
                try (var admin = openAdminClient()) {
                    onReady(
                            options,
                            pki,
                            admin,
                            readiness.without(removal.nodes()),
                            report -> removal.finish(admin, report));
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
                    onReady(
                            removal.optionsBeforeRemoval(),
                            pki,
                            admin,
                            readiness,
                            report -> report.reject(rejection.get()));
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
            IOConsumer<StartupReport> atFirstStart)
            throws IOException, InterruptedException {
        var report = new StartupReport();
        readiness.failure(options.nodeNames()).ifPresent(report::fail);
        if (!announced) {
            atFirstStart.accept(report);
        }
        new NodeMetadataApplier(options).apply(admin, report);
        new LocalRegistry(options).sync(admin, report);
        if (reconciler != null) {
            reconciler.start();
        }
        publishPorts(options);
        testPodTraffic(options, admin, report);
        if (!announced) {
            announced = true;
            configFile.write(config.with(ClusterSetting.NODES, options.nodes()));
            var all =
                    options.advertiseAddress() == null
                            ? readiness
                            : readiness.withOtherHosts(admin);
            report.prepend(
                    all.describe(options)
                            + PodNetworkModePublisher.publish(admin, mode)
                            + EngineNotices.notice(options.dataDirectory())
                            + warnings(options)
                            + manifests.describe()
                            + UiLoginLinkFactory.describe(admin));
            ClusterReadiness.keyFailure(admin).ifPresent(report::fail);
            report.announce(
                    options.dataDirectory(),
                    options.store(pki),
                    Platform.current().isContainerHost() && readiness.servicesWork());
        }
    }

    /** The first host tests each other one. One that joins the control plane waits for that. */
    private void testPodTraffic(
            ClusterOptions options, KubernetesClient admin, StartupReport report)
            throws InterruptedException {
        if (traffic != null) {
            traffic.close();
        }
        if (options.advertiseAddress() == null
                || options.engine() instanceof NodeEngine.Simulated
                || !options.features().has(BuiltInComponent.CNI)) {
            return;
        }
        var joined = options.controlPlane() == null ? null : options.controlPlane().node();
        if (joined == null) {
            traffic =
                    new PodTrafficController(
                            openAdminClient(), options.dataDirectory(), options.nodeNames());
            traffic.start();
        } else if (!announced) {
            new PodTrafficProbe(admin, options.dataDirectory(), joined)
                    .awaitResult(started)
                    .ifPresent(report::warn);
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
        if (traffic != null) {
            traffic.close();
        }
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
