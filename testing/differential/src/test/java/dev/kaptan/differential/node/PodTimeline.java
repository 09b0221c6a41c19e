package dev.kaptan.differential.node;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.json.ModelSerialization;
import dev.kaptan.differential.Observation;
import dev.kaptan.differential.Response;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Collects what happens to one Pod, and reduces it to what any two runs on one kubelet agree on.
 * The kubelet samples its containers once a second and merges status updates, so a history has the
 * order of states, but not how often each was written. Thread-safe.
 */
final class PodTimeline {
    /** Events whose place in the order depends on a probe's phase, or on when a sync repeats. */
    private static final Set<String> UNORDERED =
            Set.of(
                    "Unhealthy",
                    "ProbeWarning",
                    "FailedPreStopHook",
                    "FailedMount",
                    "BackOff",
                    "SuccessfulMountVolume");

    /**
     * What an exec probe or a mount reports if its Pod stops at that moment, or the node is busy.
     */
    private static final Pattern INTERRUPTED =
            Pattern.compile(
                    "not registered$|failed to sync \\w+ cache|probe failed: ?$|probe"
                        + " errored(?!.*(executable file not found|permission denied|strconv|port"
                        + " \\S+ not found))");

    /** The part of a message that comes from the container engine. */
    private static final Pattern ENGINE_MESSAGE =
            Pattern.compile(
                    "(?s)(rpc error|failed to (create containerd|exec in|generate|create shim)|OCI"
                            + " runtime|Status 4\\d\\d).*");

    private static final Pattern UID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** Scenarios use addresses from 198.51.100.0/24, which are compared. */
    private static final Pattern ADDRESS =
            Pattern.compile(
                    "\\b(?!198\\.51\\.100\\.|127\\.0\\.0\\.1\\s)\\d+(\\.\\d+){3}(:\\d{5})?");

    private final String name;
    private final List<JsonNode> versions = new ArrayList<>();
    private final List<JsonNode> events = new ArrayList<>();
    private boolean gone;

    PodTimeline(String name) {
        this.name = name;
    }

    synchronized void add(Pod pod) {
        versions.add(Json.parse(ModelSerialization.SHARED.asJson(pod)));
    }

    synchronized void markGone() {
        gone = true;
    }

    synchronized void addEvent(
            String type, String reason, @Nullable String fieldPath, String message) {
        var text = message.replace("(combined from similar events): ", "").strip();
        if (!INTERRUPTED.matcher(text).find()) {
            events.add(
                    Json.object()
                            .put("type", type)
                            .put("reason", reason)
                            .put("message", text)
                            .put(
                                    "of",
                                    fieldPath == null || fieldPath.isEmpty()
                                            ? "pod"
                                            : fieldPath.replace("spec.", "")));
        }
    }

    /** Returns a number that grows with each change. */
    synchronized int size() {
        return versions.size() + events.size() + (gone ? 1 : 0);
    }

    /** Returns the last version of the Pod, or a missing node before the first. */
    synchronized JsonNode pod() {
        return versions.isEmpty() ? Json.object().path("none") : versions.getLast();
    }

    /** Returns the times at which a container's instances were killed, in seconds of the epoch. */
    synchronized Set<Long> killTimes(String container) {
        return versions.stream()
                .flatMap(PodTimeline::statuses)
                .filter(status -> Json.text(status, "name").equals(container))
                .flatMap(status ->
                        Stream.of(
                                status.at("/state/terminated"), status.at("/lastState/terminated")))
                .filter(end ->
                        end.path("exitCode").asInt(0) == 137
                                && Json.text(end, "reason").equals("Error"))
                .map(end -> Instant.parse(Json.text(end, "finishedAt")).getEpochSecond())
                .collect(Collectors.toSet());
    }

    static Stream<JsonNode> containers(JsonNode pod) {
        return Stream.of("initContainers", "containers", "ephemeralContainers")
                .flatMap(field -> pod.at("/spec/" + field).valueStream());
    }

    private static Stream<JsonNode> statuses(JsonNode pod) {
        return Stream.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses")
                .flatMap(field -> pod.at("/status/" + field).valueStream());
    }

    /** Adds the status, its history and the Events. */
    synchronized void describe(Map<String, String> leaves) {
        if (versions.isEmpty()) {
            return;
        }
        var status = pod().path("status");
        leaves.put(
                "pod",
                words(
                        gone ? "gone" : "",
                        Json.text(status, "phase"),
                        Json.text(status, "reason"),
                        Json.text(status, "message")));
        leaves.put(
                "fields",
                words(
                        status.has("podIP") && !isTerminal(status) ? "podIP" : "",
                        status.has("startTime") ? "startTime" : "",
                        Json.text(status, "qosClass")));
        leaves.put(
                "order",
                words(statuses(pod()).map(each -> Json.text(each, "name")).toArray(String[]::new)));
        for (var condition : status.path("conditions")) {
            leaves.put(
                    "condition." + Json.text(condition, "type"),
                    words(
                            Json.text(condition, "status"),
                            Json.text(condition, "reason"),
                            Json.text(condition, "message")));
        }
        statuses(pod()).forEach(container -> describeContainer(container, leaves));
        describeHistory(leaves);
        describeEvents(leaves);
    }

    static boolean isTerminal(JsonNode status) {
        return Set.of("Succeeded", "Failed").contains(Json.text(status, "phase"));
    }

    private static void describeContainer(JsonNode status, Map<String, String> leaves) {
        var name = Json.text(status, "name");
        leaves.put(
                name + ".state",
                words(
                        state(status.path("state")),
                        "#" + status.path("restartCount"),
                        status.path("started").asBoolean(false) ? "started" : "",
                        status.path("ready").asBoolean(false) ? "ready" : ""));
        // The kubelet may have removed the previous instance of a terminated container.
        if (!status.path("state").has("terminated") && !status.path("lastState").isEmpty()) {
            leaves.put(name + ".lastState", state(status.path("lastState")));
        }
        if (status.has("containerID") && !status.path("resources").isEmpty()) {
            leaves.put(
                    name + ".resources",
                    Observation.of(status.path("resources")).leaves().toString());
        }
        leaves.put(
                name + ".image",
                words(Json.text(status, "image"), status.path("volumeMounts").size() + " mounts"));
    }

    private static String state(JsonNode state) {
        var kind = String.join("", state.propertyNames());
        var detail = state.path(kind);
        return words(
                kind,
                Json.text(detail, "reason"),
                detail.path("exitCode").toString(),
                abbreviated(Json.text(detail, "message")));
    }

    private static String abbreviated(String message) {
        return message.length() <= 600 || ENGINE_MESSAGE.matcher(message).find()
                ? message
                : "%s[%d characters]%s"
                        .formatted(
                                message.substring(0, 20),
                                message.length(),
                                message.substring(message.length() - 20));
    }

    private void describeHistory(Map<String, String> leaves) {
        var sampled =
                versions.stream()
                        .filter(pod ->
                                pod.at("/status/startTime").isString() && !showsBriefProcess(pod))
                        .toList();
        // Whether a Pod that ends is Running first depends on the moment of the last sample.
        leaves.put(
                "history.phase",
                changes(sampled, "Pending", pod -> Json.text(pod, "status", "phase"))
                        .replaceFirst("Running (?=Succeeded|Failed)", ""));
        for (var type : List.of("Initialized", "Ready")) {
            leaves.put(
                    "history." + type,
                    changes(
                            sampled,
                            "False",
                            pod ->
                                    pod.at("/status/conditions")
                                            .valueStream()
                                            .filter(condition ->
                                                    Json.text(condition, "type").equals(type))
                                            .map(condition -> Json.text(condition, "status"))
                                            .findFirst()
                                            .orElse("False")));
        }
        var states = new TreeMap<String, Set<String>>();
        for (var pod : versions) {
            statuses(pod)
                    .forEach(status ->
                            addStates(
                                    pod,
                                    status,
                                    states.computeIfAbsent(
                                            Json.text(status, "name"),
                                            key -> new LinkedHashSet<>())));
        }
        states.forEach(
                (container, seen) -> leaves.put(container + ".history", String.join(", ", seen)));
    }

    private static void addStates(JsonNode pod, JsonNode status, Set<String> seen) {
        int count = status.path("restartCount").asInt(0);
        var state = status.path("state");
        if (status.path("lastState").has("terminated")) {
            seen.add(
                    exit(
                            state.has("waiting") ? count : count - 1,
                            status.at("/lastState/terminated")));
        }
        if (state.has("terminated")) {
            seen.add(exit(count, state.get("terminated")));
        } else if (state.has("running") && !isBrief(pod, status)) {
            seen.add("#" + count + " running");
        }
    }

    private static String exit(int instance, JsonNode terminated) {
        return "#%d %s %s"
                .formatted(instance, Json.text(terminated, "reason"), terminated.path("exitCode"));
    }

    private static boolean showsBriefProcess(JsonNode pod) {
        return statuses(pod)
                .anyMatch(status -> status.path("state").has("running") && isBrief(pod, status));
    }

    /** Returns whether the instance exits at once, so that a node may or may not see it run. */
    private static boolean isBrief(JsonNode pod, JsonNode status) {
        return containers(pod)
                .filter(spec -> spec.path("name").equals(status.path("name")))
                .anyMatch(spec ->
                        Workspace.nth(
                                        Json.strings(spec.path("args")),
                                        status.path("restartCount").asInt(0))
                                .startsWith("exit"));
    }

    private static String changes(
            List<JsonNode> pods, String initial, Function<JsonNode, String> value) {
        var values = new ArrayList<>(List.of(initial));
        pods.stream()
                .map(value)
                .filter(next -> !next.equals(values.getLast()))
                .forEachOrdered(values::add);
        return String.join(" ", values);
    }

    private void describeEvents(Map<String, String> leaves) {
        var orders = new TreeMap<String, Set<String>>();
        var messages = new TreeMap<String, Set<String>>();
        for (var event : events) {
            var of = "events." + Json.text(event, "of");
            var reason = Json.text(event, "reason");
            if (!UNORDERED.contains(reason)) {
                orders.computeIfAbsent(of, key -> new LinkedHashSet<>()).add(reason);
            }
            messages.computeIfAbsent(of + "." + reason, key -> new TreeSet<>())
                    .add(
                            (Json.text(event, "type").equals("Warning") ? "Warning: " : "")
                                    + mask(Json.text(event, "message")));
        }
        orders.forEach((path, reasons) -> leaves.put(path, String.join(" ", reasons)));
        messages.forEach((path, texts) -> leaves.put(path, String.join(Response.SEPARATOR, texts)));
    }

    /** Removes the names and addresses of this run from a text. */
    String mask(String text) {
        var masked = ENGINE_MESSAGE.matcher(text).replaceFirst("<engine>").replace(name, "$name");
        var namespace = Json.text(pod(), "metadata", "namespace"); // empty before the Pod exists
        masked = namespace.isEmpty() ? masked : masked.replace(namespace, "$ns");
        return ADDRESS.matcher(UID.matcher(masked).replaceAll("<uid>")).replaceAll("<address>");
    }

    private static String words(String... words) {
        return Arrays.stream(words)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
