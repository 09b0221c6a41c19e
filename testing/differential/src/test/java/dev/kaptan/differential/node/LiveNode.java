package dev.kaptan.differential.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.connect.ClientConfigReader;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.differential.Observation;
import dev.kaptan.testing.ExternalCommand;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs scenarios on the first node of a cluster on this host, which needs {@code busybox:1.36}. */
final class LiveNode implements AutoCloseable {
    private static final int CONCURRENT_SCENARIOS =
            Integer.getInteger("kaptan.node.concurrency", 16);
    private static final Duration POLL = Duration.ofMillis(300);

    /** How long the expected outcome must last. */
    private static final Duration LINGER = Duration.ofMillis(1500);

    /** How long to wait for the next change before another outcome counts. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private static final Duration TOUCH = Duration.ofSeconds(3);
    private static final Duration STEP_LIMIT = Duration.ofMinutes(2);

    private final KubernetesClient client;
    private final String node;
    private final HandlerServer web;
    private final Path directory;
    private final boolean isKubelet;
    private final Map<String, PodTimeline> timelines = new ConcurrentHashMap<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final Semaphore permits = new Semaphore(CONCURRENT_SCENARIOS, true);

    /**
     * @param directory a directory that the node sees at the same path
     * @param isKubelet whether the node is upstream's, which notices many changes only in a sync
     *     every 10 to 90 seconds. While a step waits there, a new annotation causes one sooner.
     */
    LiveNode(Path kubeconfig, Path directory, boolean isKubelet) throws IOException {
        this.directory = directory;
        this.isKubelet = isKubelet;
        client =
                ScenarioPod.inNewNamespace(
                        new KubernetesClientBuilder()
                                .withKubernetesSerialization(ModelSerialization.SHARED)
                                .withConfig(
                                        ClientConfigReader.read(
                                                new Credentials.Kubeconfig(kubeconfig, null)))
                                .build());
        node = client.nodes().list().getItems().getFirst().getMetadata().getName();
        try (var route = new DatagramSocket()) {
            route.connect(new InetSocketAddress(client.getMasterUrl().getHost(), 1));
            web = new HandlerServer(route.getLocalAddress());
        }
        client.pods()
                .watch(
                        watcher((action, pod) -> {
                            var timeline = timelines.get(pod.getMetadata().getName());
                            if (action == Watcher.Action.DELETED) {
                                timeline.markGone();
                            } else {
                                timeline.add(pod);
                            }
                        }));
        client.v1().events().watch(watcher((action, event) -> addEvent(event)));
    }

    private void addEvent(Event event) {
        var timeline = timelines.get(event.getInvolvedObject().getName());
        if (timeline != null) {
            timeline.addEvent(
                    event.getType(),
                    event.getReason(),
                    event.getInvolvedObject().getFieldPath(),
                    event.getMessage());
        }
    }

    private static <T> Watcher<T> watcher(BiConsumer<Watcher.Action, T> listener) {
        return new Watcher<>() {
            @Override
            public void eventReceived(Action action, T object) {
                if (action != Action.BOOKMARK) {
                    listener.accept(action, object);
                }
            }

            @Override
            public void onClose(WatcherException cause) {
                throw new IllegalStateException("the watch ended", cause);
            }
        };
    }

    /** Calls the function for all scenarios at once. They wait for a permit in {@link #run}. */
    static <T> List<T> concurrently(
            List<NodeScenario> scenarios, Function<NodeScenario, T> function) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return scenarios.stream()
                    .map(scenario ->
                            CompletableFuture.supplyAsync(() -> function.apply(scenario), threads))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
        }
    }

    /**
     * Returns the observation after each step. A step ends when it has the expected outcome, or
     * when nothing has changed for some time.
     *
     * @param expected returns the test for the outcome of a step, or null if it is unknown
     */
    List<Observation> run(
            NodeScenario scenario, IntFunction<@Nullable Predicate<Observation>> expected) {
        permits.acquireUninterruptibly();
        var name = "live-%05d".formatted(runs.incrementAndGet());
        var workspace = new Workspace(directory.resolve(name), LiveNode::uptime);
        var pod = new ScenarioPod(client, node, workspace, web, InstantSource.system());
        timelines.put(name, pod.timeline);
        try {
            createPipes(scenario, workspace);
            var observations = new ArrayList<Observation>();
            boolean created = false;
            for (var step : scenario.steps()) {
                pod.perform(step, new HostProcesses(workspace, pod.timeline));
                created |= step.verb().equals("pod");
                observations.add(
                        created ? settle(pod, expected.apply(observations.size())) : pod.observe());
            }
            return observations;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException(scenario.name());
        } finally {
            pod.resource().withGracePeriod(1).delete();
            permits.release();
        }
    }

    private static void createPipes(NodeScenario scenario, Workspace workspace) {
        var command = new ArrayList<>(List.of("mkfifo", "-m", "666", "c.fifo"));
        scenario.steps().stream()
                .flatMap(step ->
                        Stream.of("initContainers", "containers", "ephemeralContainers")
                                .flatMap(field -> step.body().findValues(field).stream()))
                .flatMap(JsonNode::valueStream)
                .map(container -> container.path("name").asString("c") + ".fifo")
                .distinct()
                .filter(pipe -> !command.contains(pipe))
                .forEachOrdered(command::add);
        ExternalCommand.of(command.toArray(String[]::new))
                .in(workspace.directory())
                .run(STEP_LIMIT)
                .orThrow();
    }

    private Observation settle(ScenarioPod pod, @Nullable Predicate<Observation> test)
            throws InterruptedException {
        var timeout = test == null ? ScenarioPod.QUIET : TIMEOUT;
        Predicate<Observation> isExpected = test == null ? seen -> false : test;
        var start = Instant.now();
        var changed = start;
        var touched = start;
        var observation = pod.observe();
        boolean expected = isExpected.test(observation);
        while (true) {
            var quiet = Duration.between(changed, Instant.now());
            if (quiet.compareTo(expected ? LINGER : timeout) >= 0
                    || Instant.now().isAfter(start.plus(STEP_LIMIT))) {
                return observation;
            }
            if (isKubelet
                    && quiet.compareTo(LINGER) > 0
                    && Instant.now().isAfter(touched.plus(TOUCH))) {
                touched = Instant.now();
                touch(pod, touched);
            }
            Thread.sleep(POLL);
            var latest = pod.observe();
            if (!latest.equals(observation)) {
                changed = Instant.now();
                observation = latest;
                expected = isExpected.test(latest);
            }
        }
    }

    /** The kubelet would give a Pod that it has rejected a full status if the Pod changed. */
    private static void touch(ScenarioPod pod, Instant now) {
        if (PodTimeline.isTerminal(pod.timeline.pod().path("status"))) {
            return;
        }
        try {
            pod.resource()
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\": {\"annotations\": {\"touched\": \"%s\"}}}"
                                    .formatted(now));
        } catch (KubernetesClientException e) {
            assertThat(e.getCode()).as(e.getMessage()).isEqualTo(404);
        }
    }

    private static double uptime() {
        try {
            return Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ")[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reaches the processes of a Pod from the host. */
    private record HostProcesses(Workspace workspace, PodTimeline timeline)
            implements ScenarioPod.Processes {

        /** A pipe that is opened for reading too does not wait for a reader. */
        @Override
        public void tell(String container, String command) {
            try (var pipe =
                    new RandomAccessFile(
                            workspace.directory().resolve(container + ".fifo").toFile(), "rw")) {
                pipe.writeBytes(command + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** The sandbox is the only process of the Pod's cgroup that does not have the workspace. */
        @Override
        public void killSandbox() {
            var uid = Json.text(timeline.pod(), "metadata", "uid");
            ProcessHandle.allProcesses()
                    .filter(process -> read(process, "cgroup").replace('_', '-').contains(uid))
                    .filter(process ->
                            !read(process, "mountinfo").contains(" /t ")
                                    && !read(process, "comm").contains("runc"))
                    .forEach(ProcessHandle::destroyForcibly);
        }

        private static String read(ProcessHandle process, String file) {
            try {
                return Files.readString(Path.of("/proc", String.valueOf(process.pid()), file));
            } catch (IOException exited) {
                return "";
            }
        }
    }

    @Override
    public void close() {
        client.namespaces().withName(client.getNamespace()).delete();
        client.close();
        web.close();
    }
}
