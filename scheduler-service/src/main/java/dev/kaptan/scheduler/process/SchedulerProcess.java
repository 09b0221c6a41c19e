package dev.kaptan.scheduler.process;

import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.client.election.LeaderElector;
import dev.kaptan.client.election.LeaseClient;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTracer;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.plugin.cache.Lister;
import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.scheduler.api.ApiBinder;
import dev.kaptan.scheduler.api.ApiDeviceBinder;
import dev.kaptan.scheduler.api.ApiEvictor;
import dev.kaptan.scheduler.api.ApiSchedulingReporter;
import dev.kaptan.scheduler.api.ApiVolumeBinder;
import dev.kaptan.scheduler.api.ExtenderBinder;
import dev.kaptan.scheduler.api.ExtenderClient;
import dev.kaptan.scheduler.api.HttpExtender;
import dev.kaptan.scheduler.api.InformerDefaultSelectorLookup;
import dev.kaptan.scheduler.api.InformerDisruptionBudgetLookup;
import dev.kaptan.scheduler.api.InformerHandlerRegistrar;
import dev.kaptan.scheduler.api.ResourceClaimWriter;
import dev.kaptan.scheduler.api.TracedBinder;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.config.ProfilePlugins;
import dev.kaptan.scheduler.device.InformerDeviceLookup;
import dev.kaptan.scheduler.framework.DefaultSelectorLookup;
import dev.kaptan.scheduler.framework.GuardedPlugin;
import dev.kaptan.scheduler.loop.ApiExecutor;
import dev.kaptan.scheduler.loop.Scheduler;
import dev.kaptan.scheduler.loop.SchedulerApiWriters;
import dev.kaptan.scheduler.loop.SchedulerMetrics;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.reader.NodeReader;
import dev.kaptan.scheduler.volume.InformerCsiVolumeLimits;
import dev.kaptan.scheduler.volume.InformerVolumeLookup;
import dev.kaptan.service.MonotonicClock;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;

/**
 * The equivalent of kube-scheduler, without any dependency on Spring. It starts scheduling once its
 * informers have synced and it is the leader. It may be started before the API server.
 */
public final class SchedulerProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SchedulerProcess.class);
    private static final Duration SYNC_WARNING_INTERVAL = Duration.ofMinutes(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final SharedInformers informers;
    private final Scheduler scheduler;
    private final ExecutorService bindings = BlockingIoThreads.perTask("scheduler-binding");
    private final @Nullable Runnable election;
    private @Nullable Thread candidate;
    private @Nullable Thread loop;

    /**
     * Creates a scheduler, which makes no API calls before {@link #start}. The caller remains
     * responsible for closing the client, the informers and the event recorder.
     *
     * @param election null to run without leader election
     * @throws IllegalArgumentException if an added plugin has the name of a built-in one
     */
    public SchedulerProcess(
            SchedulerSettings settings,
            @Nullable LeaderElectionSettings election,
            KubernetesClient client,
            SharedInformers informers,
            EventRecorder events,
            PodTracer trace,
            MeterRegistry meters,
            InstantSource clock) {
        this.informers = informers;
        this.scheduler = scheduler(settings, client, events, trace, meters, clock);
        this.election = election == null ? null : elector(election, client, clock);
        InformerHandlerRegistrar.connect(informers, scheduler.eventHandlers());
    }

    private Scheduler scheduler(
            SchedulerSettings settings,
            KubernetesClient client,
            EventRecorder events,
            PodTracer trace,
            MeterRegistry meters,
            InstantSource clock) {
        var volumes = new InformerVolumeLookup(informers);
        var release = new ServerRelease(client);
        var devices =
                new InformerDeviceLookup(
                        informers, () -> release.get().enables(FeatureGate.DRA_EXTENDED_RESOURCE));
        var config = settings.config();
        var extenders = extenders(config.extenders());
        // Watch Services and Pod controllers only if a profile has default spread constraints,
        // which need their selectors.
        var siblings =
                config.listsDefaultSpreads()
                        ? new InformerDefaultSelectorLookup(informers)
                        : DefaultSelectorLookup.NONE;
        var pods = informers.of(Pod.class).store();
        var added =
                settings
                        .plugins()
                        .ofType(SchedulerPlugin.class, ProfilePlugins.builtInNames())
                        .stream()
                        .map(each ->
                                new GuardedPlugin(
                                        each, client, pods, informers.of(Node.class).store()))
                        .toList();
        var profiles =
                new ProfileFactory(
                                volumes,
                                new InformerCsiVolumeLimits(informers),
                                devices,
                                new InformerDisruptionBudgetLookup(informers),
                                siblings,
                                extenders)
                        .of(config, added);
        return new Scheduler(
                profiles,
                Backoff.exponential(config.initialBackoff(), config.maxBackoff()),
                new SchedulerApiWriters(
                        new TracedBinder(binder(client, extenders), trace),
                        new ApiEvictor(client, events, clock),
                        new ApiSchedulingReporter(client, release, events, clock),
                        new ApiVolumeBinder(
                                client, volumes, this::node, pod -> exists(pods, pod), clock),
                        new ApiDeviceBinder(
                                new ResourceClaimWriter(client, release, clock),
                                devices,
                                this::node,
                                events,
                                clock)),
                new ApiExecutor(bindings, settings.parallelBindings()),
                new SchedulerMetrics(meters, clock, profiles.keySet().toArray(String[]::new)),
                clock);
    }

    private List<HttpExtender> extenders(List<ExtenderSettings> settings) {
        var pods = informers.of(Pod.class).store();
        var nodes = informers.of(Node.class).store();
        return settings.stream()
                .map(each -> new HttpExtender(each, new ExtenderClient(each), pods, nodes))
                .toList();
    }

    private BindPlugin binder(KubernetesClient client, List<HttpExtender> extenders) {
        var api = new ApiBinder(client);
        return extenders.isEmpty() ? api : new ExtenderBinder(extenders, api);
    }

    private static boolean exists(Lister<Pod> pods, PodInfo pod) {
        var current = pods.get(pod.namespace(), pod.name());
        return current != null && pod.uid().equals(current.getMetadata().getUid());
    }

    private @Nullable NodeDescription node(String name) {
        var node = informers.of(Node.class).store().get(null, name);
        return node == null ? null : NodeReader.read(node);
    }

    private LeaderElector elector(
            LeaderElectionSettings settings, KubernetesClient client, InstantSource clock) {
        return new LeaderElector(
                settings,
                LeaseClient.over(client, settings.namespace(), settings.name()),
                new LeadershipListener(),
                clock,
                new MonotonicClock(),
                Thread::sleep);
    }

    /**
     * Starts the informers and returns immediately. Scheduling begins after cache sync and leader
     * election.
     */
    public synchronized void start() {
        informers.start();
        candidate =
                BlockingIoThreads.builder()
                        .name("scheduler-candidate")
                        .start(this::awaitSyncAndRun);
    }

    private void awaitSyncAndRun() {
        try {
            while (!informers.awaitSync(SYNC_WARNING_INTERVAL)) {
                LOG.warn("still waiting for informer caches to sync: {}", informers.unsynced());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return;
        }
        if (election == null) {
            startLoop();
        } else {
            election.run();
        }
    }

    private synchronized void startLoop() {
        loop = Thread.ofPlatform().daemon().name("scheduler-loop").start(scheduler::run);
    }

    private synchronized void stopLoop() {
        stopThread(loop);
        loop = null;
    }

    private final class LeadershipListener implements LeaderElector.Listener {
        @Override
        public void started() {
            startLoop();
        }

        @Override
        public void stopped() {
            stopLoop();
        }
    }

    /** Returns whether every Pod is bound, unschedulable or gated. */
    public boolean isIdle() {
        return scheduler.isIdle();
    }

    /** Releases leadership and cancels work in progress. */
    @Override
    public void close() {
        stopThread(candidate);
        stopLoop();
        bindings.shutdownNow();
    }

    private static void stopThread(@Nullable Thread thread) {
        if (thread == null) {
            return;
        }
        thread.interrupt();
        try {
            thread.join(STOP_TIMEOUT);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
