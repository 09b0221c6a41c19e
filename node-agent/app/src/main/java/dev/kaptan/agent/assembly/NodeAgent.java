package dev.kaptan.agent.assembly;

import dev.kaptan.agent.api.NodePodSource;
import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.eviction.EvictionManager;
import dev.kaptan.agent.eviction.PendingEvictions;
import dev.kaptan.agent.metrics.CertificateMetrics;
import dev.kaptan.agent.metrics.KubeletMetrics;
import dev.kaptan.agent.metrics.PlegMetrics;
import dev.kaptan.agent.metrics.TotalVolumesCollector;
import dev.kaptan.agent.metrics.VolumeStatsCollector;
import dev.kaptan.agent.node.NodeInfoCollector;
import dev.kaptan.agent.node.NodeReservation;
import dev.kaptan.agent.node.NodeSettings;
import dev.kaptan.agent.node.NodeStatusReporter;
import dev.kaptan.agent.server.InProcessKubeletServer;
import dev.kaptan.agent.server.KubeletApiSources;
import dev.kaptan.agent.server.LazyKubeletServer;
import dev.kaptan.agent.shutdown.NodeShutdownManager;
import dev.kaptan.agent.staticpod.MirrorPodSyncer;
import dev.kaptan.agent.stats.VolumeStatsCache;
import dev.kaptan.agent.volume.ContainerLogLinker;
import dev.kaptan.agent.volume.NodeLogDirectory;
import dev.kaptan.agent.volume.VolumeManager;
import dev.kaptan.agent.worker.PodWorkers;
import dev.kaptan.agent.worker.RuntimePodCache;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.service.Cleanups;
import dev.kaptan.service.inprocess.InProcessEndpoint;

import jakarta.servlet.http.HttpServlet;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;

/**
 * A node agent without its HTTPS server, wired in plain Java. {@code AgentConfiguration} runs it as
 * a Spring Boot service, and {@link #startEmbedded} in the process of a standalone cluster.
 */
public final class NodeAgent implements AutoCloseable {

    private static final Duration STATIC_POD_INTERVAL = Duration.ofSeconds(2);
    private static final Duration EVICTION_INTERVAL = Duration.ofSeconds(10);
    private static final Duration MEMORY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration CGROUP_INTERVAL = Duration.ofMinutes(1);

    private final Cleanups cleanups;
    private final RuntimePodCache view;
    private final EvictionParts eviction;
    private final PodWorkers workers;
    private final NodeStatusReporter reporter;
    private final AgentLoop loop;
    private final CertificateMetrics certificates;
    private final KubeletApiSources api;
    private final InProcessKubeletServer streams;

    private NodeAgent(AgentContext context, Cleanups cleanups) throws IOException {
        this.cleanups = cleanups;
        var base = new RuntimeParts(context, this::isInRuntime, cleanups);
        var network = HostNetwork.start(context, base.runtime, cleanups);
        network.publishHostPorts(context);
        network.addNode(context, base.runtime);
        network.adoptSandboxes(base.runtime);
        var host = new PodHostParts(context, base, network, cleanups);
        view =
                new RuntimePodCache(
                        base.runtime, host.podHost::owns, new PlegMetrics(context.meters()));
        var cgroups = new CgroupParts(context, base, cleanups);
        eviction = new EvictionParts(context, base, host, cgroups, view, this::wake);
        workers =
                new PodWorkersFactory(context, base, host, network, view, eviction, cgroups.pods())
                        .create();
        cleanups.add(workers);
        reporter =
                reporter(
                        context,
                        base.runtime,
                        network,
                        eviction,
                        host.plugins,
                        cgroups.reservation);
        loop =
                new AgentLoop(
                        context,
                        base.pods,
                        new RuntimeRelister(
                                base.runtime, view, logLinker(context.properties(), base.runtime)),
                        host.podHost,
                        workers,
                        reporter,
                        eviction.shutdown,
                        otherLoops(context, base, host, () -> cgroups.reconcile(view)),
                        base.threads);

        var properties = context.properties();
        var claims = claimStats(base.pods, host.volumes, context.clock());
        certificates =
                new CertificateMetrics(
                        context.client().getConfiguration(),
                        properties.tls().certificate(),
                        context.clock());
        certificates.bindTo(context.meters());
        new KubeletMetrics(properties.nodeName(), base.pods, view).bindTo(context.meters());
        context.collectors().register(new VolumeStatsCollector(claims));
        context.collectors()
                .register(new TotalVolumesCollector(base.pods::all, view, host.volumes::type));
        api =
                new KubeletApiSources(
                        context.settings(),
                        context.client(),
                        base.pods,
                        view,
                        base.runtime,
                        claims,
                        base.pauser,
                        base.threads,
                        context.clock());
        cleanups.add(api::cancelCopies);
        cleanups.add(api::hangUpTerminals);
        streams = cleanups.own(new InProcessKubeletServer(api));
    }

    /** Wires an agent, which runs once its {@link #loop} is started. */
    public static NodeAgent of(AgentContext context) throws IOException {
        var cleanups = new Cleanups();
        try {
            return new NodeAgent(context, cleanups);
        } catch (IOException | RuntimeException e) {
            cleanups.close();
            throw e;
        }
    }

    /**
     * Starts an agent that needs no Spring context to run Pods.
     *
     * @param status serves {@code /healthz} and {@code /metrics}
     * @param stop receives the actions that stop the agent
     */
    public static NodeAgent startEmbedded(AgentContext context, HttpServlet status, Cleanups stop)
            throws IOException {
        var agent = stop.own(of(context));
        stop.add(LazyKubeletServer.listen(agent.api, status));
        agent.loop.start();
        stop.add(agent.loop::stop);
        return agent;
    }

    /** Returns the part of the kubelet API that the API server calls without a connection. */
    public InProcessEndpoint endpoint() {
        return api.endpoint();
    }

    /** Opens a connection to the kubelet API for the API server in this process. */
    public InProcessEndpoint.Connection connect() {
        return streams.connect();
    }

    private boolean isInRuntime(String uid) {
        return !view.of(uid).isEmpty();
    }

    private void wake(String uid) {
        workers.wake(uid);
    }

    private static NodeStatusReporter reporter(
            AgentContext context,
            ContainerRuntime runtime,
            HostNetwork network,
            EvictionParts eviction,
            PluginParts plugins,
            NodeReservation reservation) {
        var properties = context.properties();
        return new NodeStatusReporter(
                context.client(),
                context.informers().of(context.ownNode()),
                new NodeInfoCollector(
                        runtime,
                        properties.dataDir(),
                        () -> ContainerRuntimeFactory.waitReason(properties),
                        () -> eviction.shutdown.isInProgress() ? NodeShutdownManager.MESSAGE : null,
                        eviction.pressure::conditions,
                        network::rulesFailure),
                new NodeSettings(
                        properties.nodeName(),
                        properties.addresses(),
                        properties.listenHost(),
                        properties.listenPort(),
                        properties.nodeLabels(),
                        properties.maxPods(),
                        properties.nodesOnEngine(),
                        reservation),
                plugins.devicePlugins::setCapacity,
                context.events()::normal,
                context.events()::warning,
                runtime::updatePodCidr,
                context.clock());
    }

    /** A simulated node skips most loops, because its containers use no host resources. */
    private List<Runnable> otherLoops(
            AgentContext context, RuntimeParts base, PodHostParts host, Runnable cgroups) {

        var mirrors =
                new MirrorPodSyncer(
                        base.statics,
                        base.api,
                        base.pods::apiObjects,
                        base.node::cached,
                        workers::wake,
                        context.clock());
        var statics = new PeriodicTask("static Pods", STATIC_POD_INTERVAL, mirrors::sync);
        return context.properties().simulated()
                ? List.of(statics)
                : List.of(
                        statics,
                        new PeriodicTask(
                                "node pressure", EVICTION_INTERVAL, eviction.pressure::synchronize),
                        new PeriodicTask(
                                "ephemeral storage limits",
                                EVICTION_INTERVAL,
                                eviction.storageLimits::enforce),
                        new PeriodicTask(
                                "memory limits", MEMORY_INTERVAL, eviction.memoryLimits::enforce),
                        new PeriodicTask("cgroups", CGROUP_INTERVAL, cgroups),
                        base.pauser::resumeAbandoned,
                        host.plugins.discovery(base, workers, reporter));
    }

    /**
     * Uses platform threads, because a hanging NFS server or CSI driver could pin a virtual
     * thread's carrier.
     */
    private static VolumeStatsCache claimStats(
            NodePodSource pods, VolumeManager volumes, InstantSource clock) {
        var threads = Thread.ofPlatform().daemon().name("volume-stats-", 0).factory();
        return new VolumeStatsCache(
                pods::all, volumes::stats, Executors.newThreadPerTaskExecutor(threads), clock);
    }

    public AgentLoop loop() {
        return loop;
    }

    public KubeletApiSources api() {
        return api;
    }

    public PodWorkers workers() {
        return workers;
    }

    public NodeStatusReporter reporter() {
        return reporter;
    }

    public EvictionManager pressure() {
        return eviction.pressure;
    }

    public PendingEvictions evictions() {
        return eviction.pending;
    }

    /** Counts a failed renewal of the serving certificate or of the client certificate. */
    public void recordRenewalFailure(boolean serving) {
        if (serving) {
            certificates.recordServingRenewalFailure();
        } else {
            certificates.recordClientRenewalFailure();
        }
    }

    /** Returns the extra time that the agent needs to terminate its Pods when it stops. */
    public Duration extraShutdownTimeout() {
        return eviction.shutdown.maxDuration();
    }

    /** Releases the agent's connections and threads. Its Pods keep running. */
    @Override
    public void close() {
        cleanups.close();
    }

    private static @Nullable ContainerLogLinker logLinker(
            AgentProperties properties, ContainerRuntime runtime) {
        return properties.simulated()
                ? null
                : new ContainerLogLinker(
                        NodeLogDirectory.of(properties.dataDir()), runtime::logFile);
    }
}
