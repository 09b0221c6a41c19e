package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the endpoints of each Service port after every write. It derives them from Pods and
 * Services, because the EndpointSlice controller may skip a state that lasts only milliseconds on
 * simulated nodes.
 */
final class EndpointRule {

    /** A port of a Service, such as {@code 80/TCP}. */
    private record Port(ObjectRef service, String number) {}

    private final Transition upgrade;
    private final Map<ObjectRef, ObjectNode> services = new HashMap<>();
    private final Map<ObjectRef, ObjectNode> pods = new HashMap<>();

    private EndpointRule(Transition upgrade, ClusterState state) {
        this.upgrade = upgrade;
        state.ofKind("Service").forEach(each -> services.put(ObjectRef.of(each), each));
        state.ofKind("Pod").forEach(each -> pods.put(ObjectRef.of(each), each));
    }

    static List<UpgradeFinding> apply(Transition upgrade) {
        var healthy = new EndpointRule(upgrade, upgrade.healthy());
        var replay = new EndpointRule(upgrade, upgrade.before().state());
        var dips = replay.replay();
        var after = new EndpointRule(upgrade, upgrade.after().state());
        var known = healthy.ports().toList();
        var findings = new ArrayList<UpgradeFinding>();
        for (var port : Stream.concat(known.stream(), after.ports()).distinct().toList()) {
            if (after.isServed(port)) {
                if (dips.contains(port)) {
                    findings.add(after.gap(port));
                }
            } else if (healthy.isServed(port)) {
                findings.add(after.loss(port));
            } else if (!known.contains(port)) {
                Stream.ofNullable(after.unservedAddition(port)).forEach(findings::add);
            }
        }
        return findings;
    }

    /** Returns the ports that had endpoints at first, and none at some time. */
    private Set<Port> replay() {
        var watched = ports().filter(this::isServed).toList();
        var dips = new HashSet<Port>();
        for (var change : upgrade.changes()) {
            var ref = change.ref();
            if (ref.is("Pod") || ref.is("Service")) {
                (ref.is("Pod") ? pods : services).compute(ref, (key, old) -> change.object());
                watched.stream()
                        .filter(port ->
                                port.service.namespace().equals(ref.namespace()) && !isServed(port))
                        .forEach(dips::add);
            }
        }
        return dips;
    }

    private Stream<Port> ports() {
        return services.keySet().stream()
                .sorted()
                .filter(this::hasSelector)
                .flatMap(ref ->
                        spec(ref)
                                .path("ports")
                                .valueStream()
                                .map(port -> new Port(ref, number(port))));
    }

    private static String number(JsonNode port) {
        return Json.text(port, "port") + "/" + Json.text(port, "protocol");
    }

    private JsonNode spec(ObjectRef service) {
        var object = services.get(service);
        return object == null ? MissingNode.getInstance() : object.path("spec");
    }

    private boolean hasSelector(ObjectRef service) {
        return !spec(service).path("selector").isEmpty()
                && !Json.text(spec(service), "type").equals("ExternalName");
    }

    private JsonNode declaration(Port port) {
        return spec(port.service)
                .path("ports")
                .valueStream()
                .filter(each -> number(each).equals(port.number))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private List<ObjectNode> selected(ObjectRef service) {
        var selector = spec(service).path("selector");
        return !hasSelector(service)
                ? List.of()
                : pods.values().stream()
                        .filter(pod ->
                                Json.text(pod, "metadata", "namespace").equals(service.namespace())
                                        && ClusterState.isActive(pod))
                        .filter(pod ->
                                selector.properties().stream()
                                        .allMatch(label ->
                                                label.getValue()
                                                        .equals(
                                                                Json.at(
                                                                        pod,
                                                                        "metadata",
                                                                        "labels",
                                                                        label.getKey()))))
                        .toList();
    }

    private boolean isServed(Port port) {
        var declared = declaration(port);
        boolean unreadyToo = spec(port.service).path("publishNotReadyAddresses").asBoolean(false);
        return !declared.isMissingNode()
                && selected(port.service).stream()
                        .anyMatch(pod ->
                                hasTarget(pod, declared)
                                        && (unreadyToo
                                                ? pod.path("status").has("podIP")
                                                : ClusterState.hasCondition(pod, "Ready")));
    }

    private static boolean hasTarget(JsonNode pod, JsonNode declared) {
        var target = declared.path("targetPort");
        return !target.isString()
                || PodReferences.containers(pod.path("spec")).stream()
                        .flatMap(container -> container.path("ports").valueStream())
                        .anyMatch(port ->
                                port.path("name").equals(target)
                                        && port.path("protocol").equals(declared.path("protocol")));
    }

    private boolean lacksTarget(Port port) {
        var selected = selected(port.service);
        return !selected.isEmpty()
                && selected.stream().noneMatch(pod -> hasTarget(pod, declaration(port)));
    }

    private UpgradeFinding loss(Port port) {
        if (declaration(port).isMissingNode() || !hasSelector(port.service)) {
            var what =
                    !services.containsKey(port.service)
                            ? "The Service is deleted."
                            : declaration(port).isMissingNode()
                                    ? "Port %s is removed.".formatted(port.number)
                                    : "The Service no longer selects Pods.";
            return UpgradeFinding.of(
                            Verdict.NO_ENDPOINTS,
                            port.service,
                            List.of(what),
                            "Check that no client still depends on it.")
                    .warningIf(true);
        }
        return unserved(port);
    }

    /**
     * A new port may select Pods that something else provides. Unready ones have their own finding.
     */
    private @Nullable UpgradeFinding unservedAddition(Port port) {
        return lacksTarget(port)
                ? unserved(port)
                : selected(port.service).isEmpty() ? unserved(port).warningIf(true) : null;
    }

    private UpgradeFinding unserved(Port port) {
        var lines = new ArrayList<String>();
        String advice;
        if (lacksTarget(port)) {
            lines.add(
                    "Port %s has no endpoints: no Pod has a port named %s."
                            .formatted(port.number, declaration(port).path("targetPort")));
            advice = "Give the container's port the name that targetPort has.";
        } else if (selected(port.service).isEmpty()) {
            lines.add(
                    "No Pod matches the selector %s."
                            .formatted(spec(port.service).path("selector")));
            advice =
                    "Select by labels that the Pods have, and that do not change with the version.";
        } else {
            lines.add(
                    "Port %s has no endpoints: none of its Pods is ready.".formatted(port.number));
            advice = "Fix the rollout of its Pods.";
        }
        lines.addAll(FieldDelta.lines(routingChanges(port), FieldDelta::asChange));
        return UpgradeFinding.of(Verdict.NO_ENDPOINTS, port.service, lines, advice);
    }

    private List<FieldDelta> routingChanges(Port port) {
        return upgrade.manifestChanges(port.service).stream()
                .filter(each ->
                        each.isUnder("spec.selector") || each.path().endsWith(".targetPort"))
                .toList();
    }

    /**
     * With the single node of a rehearsal, every update of a DaemonSet has a gap. A Deployment that
     * has always allowed all its Pods to be unavailable starts a new one while the old one
     * terminates, and that one gets the traffic for as long as it serves (KEP-1669).
     */
    private boolean mayOverlap(ObjectRef owner) {
        var old = upgrade.before().state().get(owner);
        var next = upgrade.after().state().get(owner);
        return old != null
                && next != null
                && ClusterState.uid(old).equals(ClusterState.uid(next))
                && (owner.is("DaemonSet")
                        || (Json.at(next, "spec", "strategy").has("rollingUpdate")
                                && Json.at(old, "spec", "strategy")
                                        .equals(Json.at(next, "spec", "strategy"))));
    }

    private UpgradeFinding gap(Port port) {
        var selected = selected(port.service);
        var state = upgrade.after().state();
        var owners =
                state.workloads().stream()
                        .filter(each -> state.podsOf(each).stream().anyMatch(selected::contains))
                        .map(Workload::ref)
                        .toList();
        var changes = routingChanges(port);
        var lines = new ArrayList<String>();
        if (changes.isEmpty()) {
            lines.add(
                    "The Service has no endpoints until a new Pod of %s is ready: no old one serves it until then."
                            .formatted(
                                    owners.stream()
                                            .map(ObjectRef::toString)
                                            .collect(Collectors.joining(" or "))));
        } else {
            lines.add(
                    "Port %s has no endpoints until a new Pod is ready: the old Pods no longer match."
                            .formatted(port.number));
            lines.addAll(FieldDelta.lines(changes, FieldDelta::asChange));
        }
        return UpgradeFinding.of(
                        Verdict.GAP,
                        port.service,
                        lines,
                        changes.isEmpty()
                                ? "Run more than one replica with a rolling update, or plan for the"
                                        + " downtime."
                                : "Change the Pods in one release, so that they match both ways,"
                                        + " and the Service in the next.")
                .warningIf(changes.isEmpty() && owners.stream().allMatch(this::mayOverlap));
    }
}
