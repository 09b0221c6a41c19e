package dev.kaptan.scheduler.process;

import dev.kaptan.client.cache.Informers;
import dev.kaptan.client.election.LeaderElectionSettings;
import dev.kaptan.client.election.LeaderElector;
import dev.kaptan.client.election.LeaseAccess;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.trace.PodTrace;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.device.MirroredDevices;
import dev.kaptan.scheduler.framework.SiblingLookup;
import dev.kaptan.scheduler.loop.Binder;
import dev.kaptan.scheduler.loop.Ports;
import dev.kaptan.scheduler.loop.Scheduler;
import dev.kaptan.scheduler.loop.SchedulerMetrics;
import dev.kaptan.scheduler.loop.Threads;
import dev.kaptan.scheduler.model.NodeDescription;
import dev.kaptan.scheduler.queue.BackOff;
import dev.kaptan.scheduler.reader.NodeReader;
import dev.kaptan.scheduler.volume.MirroredLimits;
import dev.kaptan.scheduler.volume.MirroredVolumes;
import dev.kaptan.scheduler.wire.ApiBinder;
import dev.kaptan.scheduler.wire.ApiDevices;
import dev.kaptan.scheduler.wire.ApiEvictor;
import dev.kaptan.scheduler.wire.ApiReporter;
import dev.kaptan.scheduler.wire.ApiVolumes;
import dev.kaptan.scheduler.wire.ClaimRequests;
import dev.kaptan.scheduler.wire.ExtenderBinder;
import dev.kaptan.scheduler.wire.ExtenderCalls;
import dev.kaptan.scheduler.wire.Feed;
import dev.kaptan.scheduler.wire.HttpExtender;
import dev.kaptan.scheduler.wire.MirroredBudgets;
import dev.kaptan.scheduler.wire.MirroredSiblings;
import dev.kaptan.scheduler.wire.TracedBinder;
import dev.kaptan.service.SteadyClock;
import dev.kaptan.service.concurrent.WaitingThreads;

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
 * A scheduler as a plain object: upstream's kube-scheduler. It schedules once its informers have
 * their first lists and this process leads. The server may start later than the scheduler.
 */
public final class SchedulerProcess implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SchedulerProcess.class);
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

    private final Informers informers;
    private final Scheduler scheduler;
    private final ExecutorService bindings = WaitingThreads.perTask("scheduler-binding");
    private final @Nullable Runnable election;
    private @Nullable Thread candidate;
    private @Nullable Thread loop;

    /**
     * Makes a scheduler, which asks the server nothing before {@link #start}.
     *
     * @param election null for a process that is the only one
     * @param client stays the caller's, as {@code informers} and {@code events} do
     */
    public SchedulerProcess(
            SchedulerSettings settings,
            @Nullable LeaderElectionSettings election,
            KubernetesClient client,
            Informers informers,
            EventRecorder events,
            PodTrace trace,
            MeterRegistry meters,
            InstantSource clock) {
        this.informers = informers;
        this.scheduler = scheduler(settings, client, events, trace, meters, clock);
        this.election = election == null ? null : elector(election, client, clock);
        Feed.connect(informers, scheduler.intake());
    }

    private Scheduler scheduler(
            SchedulerSettings settings,
            KubernetesClient client,
            EventRecorder events,
            PodTrace trace,
            MeterRegistry meters,
            InstantSource clock) {
        var volumes = new MirroredVolumes(informers);
        var devices = new MirroredDevices(informers);
        var config = settings.config();
        var extenders = extenders(config.extenders());
        // Four more mirrors, which most clusters do not need.
        var siblings =
                config.listsDefaultSpreads() ? new MirroredSiblings(informers) : SiblingLookup.NONE;
        var profiles =
                new Profiles(
                                volumes,
                                new MirroredLimits(informers),
                                devices,
                                new MirroredBudgets(informers),
                                siblings,
                                extenders)
                        .of(config);
        return new Scheduler(
                profiles,
                new BackOff(config.firstBackOff(), config.longestBackOff()),
                new Ports(
                        new TracedBinder(binder(client, extenders), trace),
                        new ApiEvictor(client, events, clock),
                        new ApiReporter(client, events, clock),
                        new ApiVolumes(client, volumes, this::node, clock),
                        new ApiDevices(new ClaimRequests(client), devices, this::node)),
                new Threads(bindings, settings.parallelBindings()),
                new SchedulerMetrics(meters, clock, profiles.keySet().toArray(String[]::new)),
                clock);
    }

    private List<HttpExtender> extenders(List<ExtenderSettings> settings) {
        var pods = informers.of(Pod.class).store();
        var nodes = informers.of(Node.class).store();
        return settings.stream()
                .map(each -> new HttpExtender(each, new ExtenderCalls(each), pods, nodes))
                .toList();
    }

    private Binder binder(KubernetesClient client, List<HttpExtender> extenders) {
        var api = new ApiBinder(client);
        return extenders.isEmpty()
                ? api
                : new ExtenderBinder(extenders, informers.of(Pod.class).store(), api);
    }

    private @Nullable NodeDescription node(String name) {
        var node = informers.of(Node.class).store().get(null, name);
        return node == null ? null : NodeReader.read(node);
    }

    private LeaderElector elector(
            LeaderElectionSettings settings, KubernetesClient client, InstantSource clock) {
        return new LeaderElector(
                settings,
                LeaseAccess.over(client, settings.namespace(), settings.name()),
                new Terms(),
                clock,
                new SteadyClock(),
                Thread::sleep);
    }

    /** Starts the informers, and schedules as soon as it may; returns at once. */
    public synchronized void start() {
        informers.start();
        candidate = WaitingThreads.builder().name("scheduler-candidate").start(this::stand);
    }

    private void stand() {
        try {
            while (!informers.awaitSync(PATIENCE)) {
                LOG.warn("still waiting for the first list of {}", informers.unsynced());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return;
        }
        if (election == null) {
            lead();
        } else {
            election.run();
        }
    }

    private synchronized void lead() {
        loop = Thread.ofPlatform().daemon().name("scheduler-loop").start(scheduler::run);
    }

    private synchronized void rest() {
        end(loop);
        loop = null;
    }

    private final class Terms implements LeaderElector.Listener {
        @Override
        public void started() {
            lead();
        }

        @Override
        public void stopped() {
            rest();
        }
    }

    /** Hands the lead back and ends what is under way. */
    @Override
    public void close() {
        end(candidate);
        rest();
        bindings.shutdownNow();
    }

    private static void end(@Nullable Thread thread) {
        if (thread == null) {
            return;
        }
        thread.interrupt();
        try {
            thread.join(STOP_WITHIN);
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
        }
    }
}
