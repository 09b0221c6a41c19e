package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.stream.Stream;

/** Says why a workload is not ready, without the names of its Pods. */
final class UnreadyCauses {

    private static final int MAX_CAUSES = 3;

    private UnreadyCauses() {}

    static List<String> of(Workload workload, ClusterState state) {
        var causes =
                state.podsOf(workload).stream()
                        .filter(pod ->
                                !ClusterState.isTerminating(pod)
                                        && !ClusterState.hasCondition(pod, "Ready"))
                        .flatMap(pod -> ofPod(pod, state).map(cause -> withoutNames(cause, pod)))
                        .distinct()
                        .sorted()
                        .limit(MAX_CAUSES)
                        .toList();
        if (!causes.isEmpty()) {
            return causes;
        }
        return Stream.of(
                        Json.text(
                                ClusterState.condition(workload.object(), "ReplicaFailure"),
                                "message"),
                        state.warning(workload.object()))
                .filter(message -> !message.isEmpty())
                .map(message ->
                        message.replaceFirst(
                                        ".*pods \"[^\"]*\" is forbidden: ",
                                        "Its Pods are refused: ")
                                .replaceFirst(
                                        "^(Error creating: )?Pod \"[^\"]*\" is invalid: ",
                                        "Its Pods are invalid: "))
                .findFirst()
                .map(List::of)
                .orElse(List.of("Not all of its Pods become ready."));
    }

    private static String withoutNames(String cause, JsonNode pod) {
        return cause.replaceAll(" \\(pod: \"[^)]*\\)\", container: [^)]*\\)", "")
                .replace("(" + ClusterState.uid(pod) + ")", "")
                .replace(
                        Json.text(pod, "metadata", "name")
                                + "_"
                                + Json.text(pod, "metadata", "namespace"),
                        "*");
    }

    private static Stream<String> ofPod(ObjectNode pod, ClusterState state) {
        var scheduled = ClusterState.condition(pod, "PodScheduled");
        if (Json.text(scheduled, "status").equals("False")) {
            return Stream.of(
                    "A Pod cannot be scheduled: "
                            + Json.text(scheduled, "message")
                                    .replaceFirst(" (no new claims|preemption:).*", ""));
        }
        if (!Json.text(pod, "status", "message").isEmpty()) {
            return Stream.of(Json.text(pod, "status", "message"));
        }
        var own =
                Stream.concat(
                                Stream.of("initContainerStatuses", "containerStatuses")
                                        .flatMap(field ->
                                                Json.at(pod, "status", field).valueStream())
                                        .flatMap(status ->
                                                state.observation() == null
                                                        ? ofContainer(status, state.warning(pod))
                                                        : ofRealContainer(
                                                                status, state.warning(pod))),
                                PodReferences.containers(pod.path("spec")).stream()
                                        .flatMap(UnreadyCauses::ofProbes))
                        .toList();
        return own.isEmpty() && Json.text(pod, "status", "phase").equals("Pending")
                ? Stream.of(state.warning(pod)).filter(message -> !message.isEmpty())
                : own.stream();
    }

    private static Stream<String> ofContainer(JsonNode status, String podWarning) {
        var waiting = Json.at(status, "state", "waiting");
        var reason = Json.text(waiting, "reason");
        var ended =
                Json.at(
                        status,
                        status.path("state").has("terminated") ? "state" : "lastState",
                        "terminated");
        String message;
        if (!ended.isMissingNode() && (ended.path("exitCode").asInt(0) != 0 || !reason.isEmpty())) {
            message =
                    Json.text(ended, "message").isEmpty()
                            ? podWarning
                            : Json.text(ended, "message");
        } else {
            message =
                    reason.matches("|ContainerCreating|PodInitializing")
                            ? ""
                            : Json.text(waiting, "message");
        }
        return message.isEmpty()
                ? Stream.empty()
                : Stream.of(
                        "Container %s does not start: %s"
                                .formatted(Json.text(status, "name"), message));
    }

    /** Leaves out what differs between two runs, which is {@link #evidence}. */
    private static Stream<String> ofRealContainer(JsonNode status, String podWarning) {
        var name = Json.text(status, "name");
        var ended =
                Json.at(
                        status,
                        status.path("state").has("terminated") ? "state" : "lastState",
                        "terminated");
        if (status.path("ready").asBoolean(false)) {
            return Stream.empty();
        }
        if (Json.text(status, "state", "waiting", "reason")
                .matches("ErrImagePull|ImagePullBackOff")) {
            return Stream.of(
                    "The image %s cannot be pulled.".formatted(Json.text(status, "image")));
        }
        if (Json.text(ended, "reason").equals("OOMKilled")) {
            return Stream.of("Container %s exceeds its memory limit.".formatted(name));
        }
        if (Json.text(ended, "reason").equals("Error")
                || (Json.text(ended, "reason").equals("Completed")
                        && status.path("restartCount").asInt(0) > 0)) {
            return Stream.of(
                    "Container %s exits with code %s."
                            .formatted(name, Json.text(ended, "exitCode")));
        }
        return status.path("state").has("running")
                ? Stream.of("Container %s runs, but does not become ready.".formatted(name))
                : ofContainer(status, podWarning);
    }

    /**
     * Returns what the node has reported about a real Pod that fails, and what that has printed.
     */
    static List<String> evidence(Workload workload, ClusterState state) {
        var observation = state.observation();
        return observation == null
                ? List.of()
                : state.podsOf(workload).stream()
                        .filter(pod ->
                                !ClusterState.isTerminating(pod)
                                        && !ClusterState.hasCondition(pod, "Ready"))
                        .limit(1)
                        .flatMap(pod ->
                                Stream.concat(
                                        Stream.of(state.warning(pod))
                                                .filter(each -> !each.isEmpty()),
                                        observation
                                                .outputs()
                                                .getOrDefault(ClusterState.uid(pod), "")
                                                .lines()
                                                .map(each -> "Output: " + each)))
                        .toList();
    }

    private static Stream<String> ofProbes(JsonNode container) {
        var declared =
                container.path("ports").valueStream().map(port -> Json.text(port, "name")).toList();
        return Stream.of("startupProbe", "readinessProbe")
                .flatMap(probe ->
                        Stream.of("httpGet", "tcpSocket")
                                .map(handler -> Json.at(container, probe, handler, "port"))
                                .filter(port ->
                                        port.isString() && !declared.contains(port.asString()))
                                .map(port ->
                                        "The %s of container %s names the port %s, which the container does not have."
                                                .formatted(
                                                        probe,
                                                        Json.text(container, "name"),
                                                        port)));
    }

    /** Returns a cause as it reads for any container, so that workloads can share it. */
    static String withoutContainer(String cause) {
        return cause.replaceFirst("^Container \\S+ does not start", "A container does not start");
    }
}
