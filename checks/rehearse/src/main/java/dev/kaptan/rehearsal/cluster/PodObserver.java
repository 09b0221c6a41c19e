package dev.kaptan.rehearsal.cluster;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.rehearsal.judge.ClusterState;
import dev.kaptan.rehearsal.judge.ObjectRef;
import dev.kaptan.rehearsal.judge.Observation;
import dev.kaptan.rehearsal.judge.SecretValues;
import dev.kaptan.service.MonotonicClock;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Waits for the real Pods of one cluster, and observes them. For one thread. */
final class PodObserver {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long a ready Pod may take to listen on a port that is not known to be served. */
    private static final Duration LISTEN_TIME = Duration.ofSeconds(5);

    private static final int OUTPUT_LINES = 3;

    /**
     * Gives the names of other hosts an address, so that a Pod that needs one shows that by a
     * packet. The other zones are those that a name in the cluster may end with.
     */
    private static final String COREFILE =
            """
            . {
                template IN A {
                    match "[^.][.][^.]"
                    answer "{{ .Name }} 60 IN A 192.0.2.1"
                }
            }
            local svc arpa %s {
                errors
            }
            """;

    private final RealPods settings;
    private final ApiAccess api;
    private final SecretValues secrets;
    private final InstantSource clock = new MonotonicClock();
    private final PodProgress progress;
    private final Set<String> containers = new HashSet<>();

    /** What each workload needs of the host, also one that has been deleted since. */
    private final Map<ObjectRef, String> held = new TreeMap<>();

    PodObserver(RealPods settings, ApiAccess api, SecretValues secrets) {
        this.settings = settings;
        this.api = api;
        this.secrets = secrets;
        progress = new PodProgress(settings.timeout(), clock.instant());
    }

    /** Call this before the first Pod starts. */
    void prepare(String namespace) {
        if (!settings.egress()) {
            var names =
                    ApiAccess.newObject(
                            new ObjectRef("", "ConfigMap", "kube-system", "coredns-custom"));
            names.putObject("data").put("rehearsal.server", COREFILE.formatted(namespace));
            api.create(names);
        }
    }

    /** Gives failing Pods another chance, because the cluster changes. */
    void retry() {
        progress.retry(clock.instant());
    }

    /** Lets the Pods that may not run succeed, and returns whether any Pod may still change. */
    boolean isUnderWay(ClusterState state) {
        boolean changed = false;
        for (var workload : state.workloads()) {
            for (var pod : state.podsOf(workload)) {
                if (Confinement.isHeld(pod)
                        && Json.text(pod, "status", "phase").equals("Pending")) {
                    held.put(workload.ref(), Confinement.needsOf(pod));
                    changed |= simulate(pod);
                }
            }
        }
        return changed || progress.isUnderWay(state, clock.instant(), this::isPulling);
    }

    private boolean simulate(ObjectNode pod) {
        return ApiAccess.unlessRejected(
                        "simulate " + ObjectRef.of(pod),
                        () -> {
                            api.patch(pod, "/status", Confinement.successOf(pod));
                            return pod;
                        })
                != null;
    }

    /** The node has begun the first pull of an image, and has not reported its end. */
    private boolean isPulling(ObjectNode pod) {
        return api
                .list("/api/v1/namespaces/%s/events".formatted(ObjectRef.of(pod).namespace()))
                .stream()
                .filter(each ->
                        Json.text(each, "involvedObject", "uid").equals(ClusterState.uid(pod)))
                .max(
                        Comparator.comparingLong(each ->
                                Long.parseLong(Json.text(each, "metadata", "resourceVersion"))))
                .filter(each ->
                        Json.text(each, "reason").equals("Pulling")
                                && each.path("count").asInt(1) == 1)
                .isPresent();
    }

    /** Takes note of a write of a Pod. */
    void count(JsonNode pod) {
        containers.addAll(pod.path("status").findValuesAsString("containerID"));
    }

    int startedContainers() {
        return containers.size();
    }

    /** Returns a line for each workload that has not run. */
    List<String> leftOut() {
        return held.entrySet().stream()
                .map(each ->
                        "%s did not run, because it needs --allow host for: %s."
                                .formatted(each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns a state with what tells why its Pods fail. */
    ClusterState withFailures(ClusterState state) throws InterruptedException {
        return state.with(observe(state, Map.of(), Map.of()));
    }

    /**
     * Returns a state with everything that can be observed, once the Services accept connections.
     *
     * @param earlier tells which are worth a longer wait; null if nothing does
     */
    ClusterState observe(Supplier<ClusterState> states, @Nullable Observation earlier)
            throws InterruptedException {
        var brief = Deadline.in(earlier == null ? LISTEN_TIME : Duration.ZERO);
        var full = Deadline.in(settings.timeout());
        while (true) {
            var state = states.get();
            var connections =
                    ServiceConnections.of(
                            state, api.list("/apis/discovery.k8s.io/v1/endpointslices"));
            var closed =
                    connections.keySet().stream()
                            .filter(each -> !connections.getOrDefault(each, false))
                            .toList();
            var deadline =
                    earlier != null && closed.stream().anyMatch(earlier::accepts) ? full : brief;
            if (closed.isEmpty() || !deadline.pause(POLL_INTERVAL)) {
                return state.with(observe(state, connections, ClaimFiles.of(state)));
            }
        }
    }

    private Observation observe(
            ClusterState state,
            Map<Observation.Port, Boolean> connections,
            Map<String, Map<String, String>> files)
            throws InterruptedException {
        var outputs = new HashMap<String, String>();
        for (var pod : state.ofKind("Pod")) {
            pod.path("status").findValues("terminated").stream()
                    .filter(each -> each.path("exitCode").asInt(0) != 0 && each.has("message"))
                    .findFirst()
                    .ifPresent(each -> outputs.put(ClusterState.uid(pod), lastLines(each)));
        }
        return new Observation(settings.blocked().addresses(), outputs, connections, files);
    }

    private String lastLines(JsonNode terminated) {
        var lines =
                secrets.redact(Json.text(terminated, "message"))
                        .lines()
                        .filter(each -> !each.isBlank())
                        .toList();
        return String.join(
                "\n", lines.subList(Math.max(0, lines.size() - OUTPUT_LINES), lines.size()));
    }
}
