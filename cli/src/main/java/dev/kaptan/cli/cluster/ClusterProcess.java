package dev.kaptan.cli.cluster;

import dev.kaptan.cli.api.ApiServerLivenessCheck;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.config.ListenPorts;
import dev.kaptan.cli.datadir.DataDirectory;
import dev.kaptan.cli.datadir.DataDirectoryLayout;
import dev.kaptan.cli.join.ControlPlaneConfig;
import dev.kaptan.cli.pki.CertificateSubjects;
import dev.kaptan.cli.pki.ClusterPki;
import dev.kaptan.cli.startup.StopSignal;
import dev.kaptan.cli.store.Snapshots;
import dev.kaptan.cli.supervisor.Heartbeat;
import dev.kaptan.service.HeapShrinker;
import dev.kaptan.state.client.StoreClient;
import dev.kaptan.state.client.StoreEndpoints;
import dev.kaptan.state.client.StoreReport;
import dev.kaptan.state.restore.StagedDirectories;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A standalone cluster from its data directory to its end; one a process. */
public final class ClusterProcess {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterProcess.class);
    private static final Duration LOOKS = Duration.ofHours(12);

    private ClusterOptions options;
    private final StopSignal stop = new StopSignal();

    public ClusterProcess(ClusterOptions options) {
        this.options = options;
    }

    /** What to do once the API answers and the nodes have reported. */
    public interface ReadyCallback {
        void ready(ClusterPki pki, ClusterReadiness readiness) throws IOException, InterruptedException;
    }

    /**
     * Runs until {@link #stop} is called or the process is told to end (TERM, INT).
     * @throws dev.kaptan.cli.startup.StartupException if the cluster does not become ready
     */
    public void run(ReadyCallback whenReady) throws IOException, InterruptedException {
        try (var directory = DataDirectory.open(options.dataDirectory());
                var heartbeat = Heartbeat.start()) {
            ListenPorts.requireFree(options);
            var pki = prepare(directory);
            try (var engine = EngineStarter.of(options);
                    var requests = LauncherRequests.of(directory.path())) {
                var next = serve(pki, engine, requests, heartbeat, whenReady);
                while (next != null) {
                    var answer = carryOut(next, requests);
                    next =
                            serve(
                                    pki,
                                    engine,
                                    requests,
                                    heartbeat,
                                    (keys, readiness) -> {
                                        whenReady.ready(keys, readiness);
                                        answer.run();
                                    });
                }
            }
        } finally {
            stop.stopped();
        }
    }

    private Snapshots snapshots() {
        return new Snapshots(options.dataDirectory());
    }

    /** A request for which the services have to start again. */
    private sealed interface RestartReason {

        /**
         * For another state.
         *
         * @param revision that the store had reached by then
         */
        record LoadSnapshot(LauncherRequests.Request request, long revision) implements RestartReason {}

        /** For a store and an API that other machines can join. */
        record EnableJoin(LauncherRequests.Request request, ControlPlaneConfig plane) implements RestartReason {}

        /** With new certificates. */
        record CertificatesRenewed() implements RestartReason {}
    }

    /**
     * Carries out a request while the services are stopped.
     *
     * @return the answer, for when they run again
     */
    private Runnable carryOut(RestartReason next, LauncherRequests requests) throws IOException {
        return switch (next) {
            case RestartReason.LoadSnapshot load -> replace(load, requests);
            case RestartReason.CertificatesRenewed _ -> () -> {};
            case RestartReason.EnableJoin(var request, var plane) -> {
                plane.write(options.dataDirectory());
                options = options.with(plane);
                yield () -> requests.succeeded(request, "");
            }
        };
    }

    /**
     * Replaces the store. If that fails, as on a full disk, the cluster goes on with the state of
     * before.
     */
    private Runnable replace(RestartReason.LoadSnapshot load, LauncherRequests requests) throws IOException {
        var request = load.request();
        try {
            var loaded = snapshots().load(request.name(), load.revision());
            return () -> requests.succeeded(request, loaded);
        } catch (IOException | RuntimeException e) {
            new StagedDirectories(options.dataDirectory(), DataDirectoryLayout.STORES).finish();
            return () -> requests.refused(request, e);
        }
    }

    /** Runs the services until they are to end, or to go on with another state. */
    private @Nullable RestartReason serve(
            ClusterPki pki,
            EngineStarter engine,
            LauncherRequests requests,
            Heartbeat heartbeat,
            ReadyCallback whenReady)
            throws IOException, InterruptedException {
        var start = Instant.now();
        var next = new AtomicReference<@Nullable RestartReason>();
        try (var cluster = StandaloneCluster.start(options, pki)) {
            stop.allow(cluster.stopTime());
            expectOthers();
            stop.orUntil(() -> {
                engine.await();
                whenReady.ready(pki, ClusterReadiness.await(pki, options, start));
            });
            try (var keeper =
                            options.controlPlane() == null
                                    ? HeapShrinker.startWithoutPeers()
                                    : HeapShrinker.start();
                    var liveness = new ApiServerLivenessCheck(pki.kubeconfig("kubeconfig"));
                    var probe = heartbeat.require(liveness)) {
                stop.orUntil(() -> next.set(answer(pki, requests, cluster)));
            }
            rememberOthers(cluster);
        }
        return next.get();
    }

    private void expectOthers() throws IOException {
        var plane = ControlPlaneConfig.read(options.dataDirectory());
        if (plane != null) {
            plane.expectingOthers(options.statePort()).write(options.dataDirectory());
        }
    }

    /** Without them this machine could not leave them once it has stopped. */
    private void rememberOthers(StandaloneCluster cluster) throws IOException {
        var plane = ControlPlaneConfig.read(options.dataDirectory());
        if (plane != null && !plane.joining()) {
            plane.joined(cluster.otherMembers()).write(options.dataDirectory());
        }
    }

    /** Answers requests until one needs a new start, or new certificates do. */
    private RestartReason answer(ClusterPki pki, LauncherRequests requests, StandaloneCluster cluster)
            throws InterruptedException {
        while (!renewed(pki, cluster)) {
            var request = requests.await(LOOKS);
            if (request == null) {
                continue;
            }
            try {
                var next = answer(request, pki, requests);
                if (next != null) {
                    return next;
                }
            } catch (IOException | RuntimeException e) {
                requests.refused(request, e);
            }
        }
        return new RestartReason.CertificatesRenewed();
    }

    private @Nullable RestartReason answer(
            LauncherRequests.Request request, ClusterPki pki, LauncherRequests requests)
            throws IOException {
        if (request.action().equals("open")) {
            if (options.controlPlane() == null) {
                return new RestartReason.EnableJoin(request, ControlPlaneExpansion.of(options));
            }
            requests.succeeded(request, "");
            return null;
        }
        if (options.etcd() != null) {
            throw new IllegalArgumentException(
                    "the store of this cluster is an etcd of yours: etcdctl snapshot saves it");
        }
        try (var store = StoreClient.of(options.store(pki))) {
            if (request.action().equals("load")) {
                ControlPlaneConfig.refuse(options.dataDirectory(), "no snapshot can be loaded");
                snapshots().verify(request.name());
                return new RestartReason.LoadSnapshot(request, revision(store));
            }
            requests.succeeded(request, snapshots().save(request.name(), store));
            return null;
        }
    }

    /** Whether certificates that ended within a month have been replaced. */
    private boolean renewed(ClusterPki pki, StandaloneCluster cluster) {
        try {
            if (pki.isCurrent(subjects())) {
                return false;
            }
            pki.ensure(subjects());
            LOG.info("certificates are renewed, and the services start again with them");
            return true;
        } catch (IOException e) {
            LOG.warn("certificates that end soon cannot be renewed: {}", e.getMessage());
            cluster.notRenewed();
            return false;
        }
    }

    private static long revision(StoreClient store) {
        return StoreReport.of(store).members().stream()
                .mapToLong(StoreReport.MemberReport::revision)
                .max()
                .orElse(0);
    }

    /** What to do once the store serves. */
    public interface StoreReadyCallback {
        void serves(StoreEndpoints store) throws IOException;
    }

    /**
     * Runs the store alone until the process is told to end.
     * @throws dev.kaptan.cli.startup.StartupException if it does not start
     */
    public void runStore(StoreReadyCallback whenServes) throws IOException, InterruptedException {
        try (var directory = DataDirectory.open(options.dataDirectory());
                var heartbeat = Heartbeat.start()) {
            var pki = prepare(directory);
            try (var store = StandaloneCluster.startStore(options, pki)) {
                whenServes.serves(options.store(pki));
                stop.await();
            }
        } finally {
            stop.stopped();
        }
    }

    /** A restore that was interrupted is brought to its end before anything looks at the store. */
    private ClusterPki prepare(DataDirectory directory) throws IOException {
        new StagedDirectories(directory.path(), DataDirectoryLayout.STORES).finish();
        var pki = certificates(directory);
        stop.sendAtExit();
        return pki;
    }

    public void stop() {
        stop.send();
    }

    private ClusterPki certificates(DataDirectory directory) throws IOException {
        var pki = new ClusterPki(directory.path(), Clock.systemUTC());
        pki.ensure(subjects());
        return pki;
    }

    private CertificateSubjects subjects() {
        return new CertificateSubjects(
                options.server(),
                options.server(),
                Stream.of(ClusterOptions.LOOPBACK, "localhost", options.apiEndpoint())
                        .distinct()
                        .toList(),
                options.services().api(),
                nodes());
    }

    private List<CertificateSubjects.Node> nodes() {
        return IntStream.range(0, options.nodes())
                .mapToObj(i ->
                        new CertificateSubjects.Node(
                                options.nodeNames().get(i),
                                List.of(options.nodeAddress(i), options.machineAddress(i))))
                .toList();
    }
}
