package dev.kaptan.agent.worker;

import static dev.kaptan.agent.testing.TestPods.container;
import static dev.kaptan.agent.testing.TestPods.deleted;
import static dev.kaptan.agent.testing.TestPods.pod;
import static dev.kaptan.agent.testing.TestPods.sidecar;
import static dev.kaptan.agent.testing.TestPods.withInits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.handler.ProbeOrHookRunner;
import dev.kaptan.agent.plan.PodAction;
import dev.kaptan.agent.plan.PodActionPlanner;
import dev.kaptan.agent.testing.FakePodRuntime;
import dev.kaptan.agent.testing.TestPods;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicReference;

@Timeout(60)
class ContainerKillerTest {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final ScheduledExecutorService timerThread = DelayScheduler.timerThread("test");
    private final DelayScheduler timers = DelayScheduler.over(timerThread);
    private final List<String> happened = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, CountDownLatch> stopping = new ConcurrentHashMap<>();
    private final AtomicReference<Pod> now = new AtomicReference<>();
    private final ContainerKiller killer =
            new ContainerKiller(
                    uid -> now.get(),
                    runtime(),
                    new LifecycleHookRunner(
                            new ProbeOrHookRunner(runtime(), timers, () -> 37), events()),
                    events(),
                    threads,
                    timers,
                    InstantSource.system());

    /** Containers exit when {@link #allowExit} is called or their grace period is used up. */
    private ContainerRuntime runtime() {
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        (proxy, method, arguments) ->
                                switch (method.getName()) {
                                    case "exec" -> hook((String) arguments[0]);
                                    case "stopContainer" ->
                                            stop((String) arguments[0], (Duration) arguments[1]);
                                    default -> throw new UnsupportedOperationException();
                                });
    }

    private ExecResult hook(String id) {
        happened.add("hook " + name(id));
        return new ExecResult(0, new byte[0], new byte[0]);
    }

    private Object stop(String id, Duration grace) throws InterruptedException {
        happened.add("signal " + name(id));
        if (grace.toSeconds() > 2) {
            latch(name(id)).await();
        } else {
            allowExit(name(id));
        }
        return null;
    }

    private static String name(String id) {
        return id.substring(0, id.indexOf('-'));
    }

    private CountDownLatch latch(String name) {
        return stopping.computeIfAbsent(name, key -> new CountDownLatch(1));
    }

    private void allowExit(String name) {
        latch(name).countDown();
    }

    private static PodEventSink events() {
        return new PodEventSink() {
            @Override
            public void normal(Pod pod, String container, String reason, String message) {}

            @Override
            public void warning(Pod pod, String container, String reason, String message) {
                throw new AssertionError(message);
            }
        };
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
        timerThread.shutdownNow();
    }

    private static Container hooked(Container container) {
        return new ContainerBuilder(container)
                .withNewLifecycle()
                .withNewPreStop()
                .withNewExec()
                .withCommand("true")
                .endExec()
                .endPreStop()
                .endLifecycle()
                .build();
    }

    private Thread kill(Pod pod) {
        now.compareAndSet(null, pod);
        var podRuntime = new FakePodRuntime(pod).sandbox(0, true);
        for (var name : List.of("first", "second", "main")) {
            podRuntime.running(name, 0);
        }
        var podAction =
                PodActionPlanner.plan(podRuntime.view()).steps().stream()
                        .filter(PodAction.KillContainers.class::isInstance)
                        .findFirst()
                        .orElseThrow();
        return Thread.startVirtualThread(
                () -> killer.kill(pod, (PodAction.KillContainers) podAction, "10.0.0.9"));
    }

    private static Pod terminatingPod(long grace) {
        return deleted(
                withInits(
                        pod("Always", hooked(container("main"))),
                        hooked(sidecar("first")),
                        hooked(sidecar("second"))),
                grace);
    }

    private void await(String event) throws Exception {
        Polling.await(Duration.ofSeconds(30)).until(() -> happened.contains(event));
    }

    @Test
    void runsHooksConcurrentlyAndStopsSidecarsInReverseOrder() throws Exception {
        var killing = kill(terminatingPod(3600));
        await("hook first");
        await("hook second");
        await("signal main");
        assertThat(happened).doesNotContain("signal first", "signal second");
        allowExit("main");
        await("signal second");
        assertThat(happened).doesNotContain("signal first");
        allowExit("second");
        await("signal first");
        allowExit("first");
        killing.join();
    }

    @Test
    void signalsAllContainersWhenTheGracePeriodExpires() throws Exception {
        kill(terminatingPod(0)).join();
        assertThat(happened)
                .containsExactlyInAnyOrder(
                        "hook main",
                        "hook first",
                        "hook second",
                        "signal main",
                        "signal first",
                        "signal second");
    }

    @Test
    void stopsEarlyWhenDeletedAgainWithAShorterGracePeriod() throws Exception {
        var killing = kill(terminatingPod(3600));
        await("signal main");
        killer.shortenGracePeriod(TestPods.UID, terminatingPod(3600));
        assertThat(killing.isAlive()).isTrue();
        killer.shortenGracePeriod(TestPods.UID, terminatingPod(0));
        killing.join();
        assertThat(happened).contains("signal first", "signal second");
    }

    /** The worker had planned with the older state when the newer one arrived. */
    @Test
    void stopsEarlyWhenTheGracePeriodWasShortenedJustBefore() throws Exception {
        now.set(terminatingPod(0));
        kill(terminatingPod(3600)).join();
        assertThat(happened).contains("signal main", "signal first", "signal second");
    }

    @Test
    void stopsEarlyWhenThePodObjectIsGone() throws Exception {
        var killing = kill(terminatingPod(3600));
        await("signal main");
        killer.shortenGracePeriod("another", null);
        assertThat(killing.isAlive()).isTrue();
        killer.shortenGracePeriod(TestPods.UID, null);
        killing.join();
    }
}
