package dev.kaptan.standalone.run;

import dev.kaptan.service.FileErrors;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceSettings;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectory;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.DiskReserve;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.pki.ClusterRootKeys;
import dev.kaptan.standalone.platform.StopSignal;
import dev.kaptan.standalone.run.component.StandaloneCluster;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.snapshot.RestoredStoreAdapter;
import dev.kaptan.standalone.snapshot.SnapshotImages;
import dev.kaptan.standalone.snapshot.StoreSnapshotRepository;
import dev.kaptan.standalone.snapshot.volumes.OutdatedPods;
import dev.kaptan.standalone.snapshot.volumes.PodPauser;
import dev.kaptan.standalone.snapshot.volumes.VolumeData;
import dev.kaptan.standalone.store.StoreComponent;
import dev.kaptan.standalone.supervisor.ControlServer;
import dev.kaptan.standalone.supervisor.StartupProgressReporter;
import dev.kaptan.standalone.supervisor.SupervisorHeartbeatSender;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a standalone cluster, from locking its data directory to shutdown. A process runs at most
 * one.
 */
public final class ClusterProcess {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterProcess.class);
    private static final Duration CERTIFICATE_CHECK_INTERVAL = Duration.ofHours(12);
    private static final Duration RESERVE_REFILL_INTERVAL = Duration.ofSeconds(30);

    private ClusterOptions options;
    private final Map<String, ControlServer.Handler> queries;
    private final StopSignal stop = new StopSignal();
    private volatile @Nullable Supplier<KubernetesClient> adminClients;

    public ClusterProcess(ClusterOptions options) {
        this(options, Map.of());
    }

    /**
     * @param queries handlers of further control socket requests, by their first field. They run
     *     concurrently with all other requests
     */
    public ClusterProcess(ClusterOptions options, Map<String, ControlServer.Handler> queries) {
        this.options = options;
        this.queries = Map.copyOf(queries);
    }

    /** Called once the API server responds and the nodes have reported their status. */
    public interface ReadyCallback {
        void onReady(ClusterPki pki, ClusterReadiness readiness)
                throws IOException, InterruptedException;
    }

    /**
     * Runs until {@link #stop} is called or the process receives SIGTERM or SIGINT.
     *
     * @throws dev.kaptan.cluster.component.StartupException if the cluster does not become ready
     */
    public void run(ReadyCallback readyCallback) throws IOException, InterruptedException {
        try (var directory = DataDirectory.open(options.dataDirectory());
                var heartbeat = SupervisorHeartbeatSender.start(directory.path());
                var _ = ClusterPorts.claim(options)) {
            NodeNetworkConfigurer.prepare(options);
            var pki = prepare(directory);
            var layout = new DataDirectoryLayout(directory.path());
            try (var _ = new PodPauser(layout).enforceExpiry();
                    var engine = ContainerEngineStarter.of(options);
                    var requests = ControlRequestQueue.listen(layout, queries)) {
                NodeNetworkConfigurer.start(options);
                importImages(engine);
                replaceOutdatedPods(layout, engine);
                var restartReason = serve(pki, engine, requests, heartbeat, readyCallback);
                while (restartReason != null) {
                    var response = execute(restartReason);
                    new RestoredStoreAdapter(options).adapt();
                    replaceOutdatedPods(layout, engine);
                    restartReason =
                            serve(
                                    pki,
                                    engine,
                                    requests,
                                    heartbeat,
                                    (keys, readiness) -> {
                                        readyCallback.onReady(keys, readiness);
                                        response.run();
                                    });
                }
            }
        } finally {
            stop.markStopped();
        }
    }

    /**
     * Opens an in-process client of the administrator, which works until the services stop or
     * restart.
     */
    public KubernetesClient openAdminClient() {
        return Objects.requireNonNull(adminClients, "the cluster has not started").get();
    }

    private void importImages(ContainerEngineStarter engine)
            throws IOException, InterruptedException {
        var images = new SnapshotImages(options.dataDirectory());
        if (images.isPending()) {
            new StartupProgressReporter(options.dataDirectory()).report("Importing the images");
            engine.await();
            images.importPending(options.engine());
        }
    }

    private void replaceOutdatedPods(DataDirectoryLayout layout, ContainerEngineStarter engine)
            throws IOException, InterruptedException {
        var pods = new OutdatedPods(layout);
        if (pods.exist()) {
            engine.await();
        }
        pods.replace(options.engine());
    }

    private StoreSnapshotRepository snapshots() {
        return new StoreSnapshotRepository(options.dataDirectory());
    }

    /** The reason why the services must restart. */
    private sealed interface RestartReason {

        /**
         * Restart to load a snapshot.
         *
         * @param revision the store's revision at the time of the request
         */
        record LoadSnapshot(ControlRequestQueue.Request request, long revision)
                implements RestartReason {}

        /** Restart so that other control plane nodes can join this one. */
        record EnableJoin(ControlRequestQueue.Request request, ControlPlaneConfig plane)
                implements RestartReason {}

        /** Restart with renewed certificates. */
        record CertificatesRenewed() implements RestartReason {}
    }

    /**
     * Performs the operation for which the services were stopped.
     *
     * @return an action that responds to the client after the services have restarted
     */
    private Runnable execute(RestartReason restartReason) throws IOException {
        return switch (restartReason) {
            case RestartReason.LoadSnapshot load -> replaceStore(load);
            case RestartReason.CertificatesRenewed _ -> () -> {};
            case RestartReason.EnableJoin(var request, var plane) -> {
                plane.write(options.dataDirectory());
                options = options.with(plane);
                requireSharedKeys();
                yield () -> request.succeed("");
            }
        };
    }

    /**
     * Replaces the store with a snapshot. If that fails, for example on a full disk, the cluster
     * keeps its previous state.
     */
    private Runnable replaceStore(RestartReason.LoadSnapshot load) throws IOException {
        var request = load.request();
        try {
            var loaded =
                    snapshots()
                            .load(
                                    request.name(),
                                    load.revision(),
                                    request.action().equals("load-and-discard"));
            return () -> request.succeed(loaded);
        } catch (IOException | RuntimeException e) {
            new VolumeData(options.dataDirectory()).replacer().finish();
            return () -> request.reject(e);
        }
    }

    /** Runs the services. Returns the reason if they must restart, or null on shutdown. */
    private @Nullable RestartReason serve(
            ClusterPki pki,
            ContainerEngineStarter engine,
            ControlRequestQueue requests,
            SupervisorHeartbeatSender heartbeat,
            ReadyCallback readyCallback)
            throws IOException, InterruptedException {
        var start = Instant.now();
        var restartReason = new AtomicReference<@Nullable RestartReason>();
        var cluster = new StandaloneCluster(ServiceSettings.of(options, pki), null);
        try (var running = cluster.start()) {
            adminClients = cluster::openAdminClient;
            stop.extendTimeout(cluster.stopTime());
            if (options.etcd() == null) {
                new ExistingClusterCheck(new DataDirectoryLayout(options.dataDirectory()))
                        .recordStoreCreated();
            }
            recordPeersExpected();
            stop.runUntilStopped(() -> {
                engine.await();
                try (var admin = openAdminClient()) {
                    readyCallback.onReady(pki, ClusterReadiness.await(admin, options, start));
                }
            });
            try (var heapShrinker =
                            options.controlPlane() == null
                                    ? HeapShrinker.startWithoutPeers()
                                    : HeapShrinker.start();
                    var liveness = new ApiServerLivenessCheck(openAdminClient());
                    var probe = heartbeat.registerProbe(liveness)) {
                stop.runUntilStopped(
                        () -> restartReason.set(handleRequests(pki, requests, cluster)));
            }
            new PodStopAtExit(options.dataDirectory(), options.engine(), stop)
                    .run(cluster.stopTime());
            savePeers(cluster);
        }
        return restartReason.get();
    }

    private void recordPeersExpected() throws IOException {
        var plane = ControlPlaneConfig.read(options.dataDirectory());
        if (plane != null) {
            plane.expectingOthers(options.statePort()).write(options.dataDirectory());
        }
    }

    /**
     * Saves the URLs of the other store members, so that this node can leave the cluster while it
     * is stopped.
     */
    private void savePeers(StandaloneCluster cluster) throws IOException {
        var plane = ControlPlaneConfig.read(options.dataDirectory());
        if (plane != null && !plane.joining()) {
            plane.joined(cluster.otherMembers()).write(options.dataDirectory());
        }
    }

    /**
     * Handles control socket requests until one of them, or a certificate renewal, requires a
     * restart.
     */
    private RestartReason handleRequests(
            ClusterPki pki, ControlRequestQueue requests, StandaloneCluster cluster)
            throws InterruptedException {
        while (!renewCertificates(pki, cluster)) {
            var request = awaitRequest(requests);
            if (request == null) {
                continue;
            }
            try {
                var restartReason = handle(request, pki, cluster);
                if (restartReason != null) {
                    return restartReason;
                }
            } catch (IOException | RuntimeException e) {
                request.reject(e);
            }
        }
        return new RestartReason.CertificatesRenewed();
    }

    /**
     * Refills the disk reserve while it waits. Returns null if the certificates are due for a
     * check.
     */
    private ControlRequestQueue.@Nullable Request awaitRequest(ControlRequestQueue requests)
            throws InterruptedException {
        for (long i = CERTIFICATE_CHECK_INTERVAL.dividedBy(RESERVE_REFILL_INTERVAL); i > 0; i--) {
            try {
                if (options.etcd() == null) {
                    new DiskReserve(options.dataDirectory()).refill();
                }
            } catch (IOException e) {
                LOG.debug("Failed to reserve disk space: {}", FileErrors.message(e));
            }
            var request = requests.await(RESERVE_REFILL_INTERVAL);
            if (request != null) {
                return request;
            }
        }
        return null;
    }

    private @Nullable RestartReason handle(
            ControlRequestQueue.Request request, ClusterPki pki, StandaloneCluster cluster)
            throws IOException {
        if (request.action().equals("sync")) {
            request.succeed("");
            return null;
        }
        if (request.action().equals("open")) {
            if (options.controlPlane() == null) {
                return new RestartReason.EnableJoin(
                        request, ControlPlaneExpansionCheck.of(options));
            }
            request.succeed("");
            return null;
        }

        if (request.action().startsWith("load")) {
            ControlPlaneConfig.requireSingleNode(options.dataDirectory(), "cannot load a snapshot");
            snapshots().verify(request.name());
            return new RestartReason.LoadSnapshot(request, cluster.revision());
        }
        try (var store = StoreClient.of(options.store(pki))) {
            request.succeed(
                    snapshots()
                            .save(
                                    request.name(),
                                    store,
                                    request.action().equals("save"),
                                    request::warn));
            return null;
        }
    }

    /** Renews certificates that expire within a month, and returns whether any were renewed. */
    private boolean renewCertificates(ClusterPki pki, StandaloneCluster cluster) {
        try {
            new ClusterRootKeys(options.dataDirectory())
                    .expiryWarnings(Instant.now())
                    .forEach(LOG::warn);
            if (pki.isCurrent(subjects(options))) {
                return false;
            }
            pki.ensure(subjects(options));
            LOG.info("Certificates renewed, restarting the services");
            return true;
        } catch (IOException e) {
            LOG.warn("Failed to renew certificates that expire soon: {}", FileErrors.message(e));
            cluster.recordRenewalFailure();
            return false;
        }
    }

    /** Called once the store is serving. */
    public interface StoreReadyCallback {
        void onReady(StoreEndpoints store) throws IOException;
    }

    /**
     * Runs only the store until the process is signalled to stop.
     *
     * @throws dev.kaptan.cluster.component.StartupException if it does not start
     */
    public void runStore(StoreReadyCallback readyCallback)
            throws IOException, InterruptedException {
        try (var directory = DataDirectory.open(options.dataDirectory());
                var heartbeat = SupervisorHeartbeatSender.start(directory.path())) {
            var pki = prepare(directory);
            var preset = new StandaloneCluster(ServiceSettings.of(options, pki), null);
            try (var store = preset.build().start(StoreComponent.NAME)) {
                readyCallback.onReady(options.store(pki));
                stop.await();
            }
        } finally {
            stop.markStopped();
        }
    }

    /**
     * Recovers from any interrupted restore or snapshot, and creates missing or outdated
     * certificates.
     */
    private ClusterPki prepare(DataDirectory directory) throws IOException {
        new VolumeData(directory.path()).replacer().finish();
        new RestoredStoreAdapter(options).adapt();
        var pki = certificates(directory);
        var layout = new DataDirectoryLayout(directory.path());
        if (options.nodes() > layout.nodes()) {
            layout.recordNodes(options.nodes());
        }
        stop.installShutdownHook();
        return pki;
    }

    public void stop() {
        stop.send();
    }

    private ClusterPki certificates(DataDirectory directory) throws IOException {
        requireSharedKeys();
        var pki = new ClusterPki(directory.path(), Clock.systemUTC());
        pki.ensure(subjects(options));
        return pki;
    }

    private void requireSharedKeys() throws IOException {
        var plane = options.controlPlane();
        if (plane != null) {
            new ClusterRootKeys(options.dataDirectory()).requireShared(plane.storeToken());
        }
    }

    static CertificateSubjects subjects(ClusterOptions options) {
        var config = options.features().config();
        return new CertificateSubjects(
                options.server(),
                options.internalServer(),
                Stream.concat(
                                Stream.of(
                                        ClusterOptions.LOOPBACK,
                                        "localhost",
                                        options.apiEndpoint()),
                                config.list(ClusterSetting.TLS_SAN).stream())
                        .distinct()
                        .toList(),
                options.services().apiIp(),
                nodes(options),
                config.get(ClusterSetting.CONTEXT));
    }

    private static List<CertificateSubjects.Node> nodes(ClusterOptions options) {
        return IntStream.range(0, options.agents())
                .mapToObj(i ->
                        new CertificateSubjects.Node(
                                options.nodeNames().get(i),
                                Stream.concat(
                                                Stream.of(options.nodeAddress(i)),
                                                options.hostAddresses(i).stream())
                                        .toList()))
                .toList();
    }
}
