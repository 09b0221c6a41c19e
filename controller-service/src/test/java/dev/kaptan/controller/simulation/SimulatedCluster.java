package dev.kaptan.controller.simulation;

import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.SkippedObjectListener;
import dev.kaptan.client.connect.ServerRelease;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.event.EventSink;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.serviceaccount.ServiceAccountClients;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.loop.ParallelWriteExecutor;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A test cluster with the real API server in-process, controllers on a manual clock, and Pods whose
 * status the test sets.
 */
public final class SimulatedCluster implements AutoCloseable {
    /** Much longer than any step takes, to allow for busy hosts. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    public final ManualClock clock;
    public final KubernetesClient client;
    private final KubernetesClient own;
    private final TestApiServer server;
    private final ControllerFactory controllers;
    private final SharedInformers informers;
    private final ServiceAccountClients accounts;
    private final EventRecorder events;
    private final ManagerContext context;
    private final ParallelWriteExecutor writes = new ParallelWriteExecutor(16);
    private final List<ControlLoop> loops = new ArrayList<>();
    private volatile Duration ahead = Duration.ZERO;

    /** Starts the controllers that the factories create. */
    @SafeVarargs
    public SimulatedCluster(Instant now, Function<ManagerContext, ControlLoop>... factories)
            throws IOException, InterruptedException {
        clock = new ManualClock(now);
        server = new TestApiServer(clock);
        client = server.client;
        own = server.connect("controllers");
        own.getConfiguration().setImpersonateUsername("system:kube-controller-manager");
        var meters = new SimpleMeterRegistry();
        controllers = new ControllerFactory(meters, clock, clock);
        informers = new SharedInformers(own, SkippedObjectListener.toLog());
        events = new EventRecorder(EventSink.over(own), "simulation", "", clock, meters);
        accounts = ServiceAccountClients.withTokens(own, "kube-system", clock);
        context =
                new ManagerContext(
                        own,
                        informers,
                        controllers,
                        events,
                        () -> clock.instant().plus(ahead),
                        writes,
                        new ServerRelease(own),
                        accounts::of);
        for (var maker : factories) {
            loops.add(maker.apply(context));
        }
        informers.start();
        if (!informers.awaitSync(TIMEOUT)) {
            throw new IllegalStateException("not synced: " + informers.unsynced());
        }
        loops.forEach(ControlLoop::start);
        clock.advanceOnlyWhen(() -> areIdle(meters));
    }

    /** Starts another controller, without waiting for its informers. */
    public void start(Function<ManagerContext, ControlLoop> factory) {
        var loop = factory.apply(context);
        loops.add(loop);
        loop.start();
    }

    /** Returns whether the controllers have processed every enqueued key. */
    private static boolean areIdle(SimpleMeterRegistry meters) {
        long worked =
                meters.find("workqueue.work.duration").timers().stream()
                        .mapToLong(Timer::count)
                        .sum();
        double added =
                meters.find("workqueue.adds").counters().stream().mapToDouble(Counter::count).sum();
        return worked == (long) added;
    }

    /** Moves the wall clock of the controllers' host, without any time elapsing. */
    public void setClockAhead(Duration by) {
        ahead = by;
    }

    /** Returns the API server's URL, for clients in other processes. */
    public String url() {
        return server.url();
    }

    /** Returns the number of requests that the server has received from all clients. */
    public long requests() {
        return server.requests();
    }

    /** Returns the API paths of the resources that the controllers have not listed yet. */
    public List<String> unsynced() {
        return informers.unsynced();
    }

    /** Makes the server reject the next matching request. */
    public void failNext(String method, String path, int code) {
        server.failNext(method, path, code);
    }

    /** Creates the objects of a manifest. */
    public void apply(String yaml) {
        server.create(yaml);
    }

    /** Polls until the value satisfies the condition. */
    public <T> T eventually(String what, Callable<T> probe, Predicate<T> condition) {
        return Polling.await(what, TIMEOUT).until(probe, condition);
    }

    /**
     * Returns the Pods of the default namespace, ordered by creation time in seconds and by name.
     */
    public List<Pod> pods() {
        return client.pods().inNamespace("default").list().getItems().stream()
                .sorted(
                        Comparator.comparing((Pod pod) -> pod.getMetadata().getCreationTimestamp())
                                .thenComparing(pod -> pod.getMetadata().getName()))
                .toList();
    }

    /** Waits until there are this many active Pods, and returns them. */
    public List<Pod> awaitActive(int count) {
        return eventually(
                count + " active Pods",
                () -> pods().stream().filter(PodStatusQueries::isActive).toList(),
                pods -> pods.size() == count);
    }

    /** Returns the names of the objects. */
    public static List<String> names(List<? extends HasMetadata> objects) {
        return objects.stream().map(each -> each.getMetadata().getName()).toList();
    }

    /** Terminates a Pod's only container with an exit code. */
    public void exit(Pod pod, int code) {
        client.resource(
                        new PodBuilder(pod)
                                .withNewStatus()
                                .withPhase(code == 0 ? "Succeeded" : "Failed")
                                .addNewContainerStatus()
                                .withName(pod.getSpec().getContainers().getFirst().getName())
                                .withImage("image")
                                .withImageID("")
                                .withReady(false)
                                .withRestartCount(0)
                                .withNewState()
                                .withNewTerminated()
                                .withExitCode(code)
                                .withFinishedAt(ApiTimestamps.seconds(clock.instant()))
                                .endTerminated()
                                .endState()
                                .endContainerStatus()
                                .endStatus()
                                .build())
                .updateStatus();
    }

    /** Marks a Pod as running and ready. */
    public void markReady(Pod pod) {
        client.resource(
                        new PodBuilder(pod)
                                .withNewStatus()
                                .withPhase("Running")
                                .addNewCondition()
                                .withType("Ready")
                                .withStatus("True")
                                .withLastTransitionTime(ApiTimestamps.seconds(clock.instant()))
                                .endCondition()
                                .endStatus()
                                .build())
                .updateStatus();
    }

    @Override
    public void close() {
        informers.close();
        loops.forEach(ControlLoop::close);
        controllers.close();
        writes.close();
        accounts.close();
        events.close();
        own.close();
        server.close();
    }
}
