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

    /**
     * The ports whose target the Pods declared before. A Pod need not declare a number otherwise.
     */
    private final Set<Port> declaredBefore;

    private EndpointRule(Transition upgrade, ClusterState state, Set<Port> declaredBefore) {
        this.declaredBefore = declaredBefore;
        this.upgrade = upgrade;
        state.ofKind("Service").forEach(each -> services.put(ObjectRef.of(each), each));
        state.ofKind("Pod").forEach(each -> pods.put(ObjectRef.of(each), each));
    }

    static List<UpgradeFinding> apply(Transition upgrade) {
        var healthy = new EndpointRule(upgrade, upgrade.healthy(), Set.of());
        var declared =
                healthy.ports()
                        // Real Pods show whether they listen.
                        .filter(port -> upgrade.healthy().observation() == null)
                        .filter(port ->
                                healthy.selected(port.service).stream()
                                        .anyMatch(pod -> declares(pod, healthy.declaration(port))))
                        .collect(Collectors.toSet());
        var replay = new EndpointRule(upgrade, upgrade.before().state(), declared);
        var dips = replay.replay();
        var after = new EndpointRule(upgrade, upgrade.after().state(), declared);
        var known = healthy.ports().toList();
        var findings = new ArrayList<UpgradeFinding>();
        for (var port : Stream.concat(known.stream(), after.ports()).distinct().toList()) {
            if (after.isServed(port)) {
                if (dips.contains(port)) {
                    findings.add(after.gap(port));
                }
            } else if (healthy.isServed(port) && !after.needsEgress(port)) {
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
                                hasTarget(pod, port)
                                        && (ClusterState.hasCondition(pod, "Ready")
                                                || (unreadyToo
                                                        && pod.path("status").has("podIP"))));
    }

    private boolean hasTarget(JsonNode pod, Port port) {
        var declared = declaration(port);
        return declares(pod, declared)
                || !(declared.path("targetPort").isString() || declaredBefore.contains(port));
    }

    private static boolean declares(JsonNode pod, JsonNode declared) {
        var target = declared.path("targetPort");
        return PodReferences.containers(pod.path("spec")).stream()
                .flatMap(container -> container.path("ports").valueStream())
                .anyMatch(port ->
                        Json.text(port, target.isString() ? "name" : "containerPort")
                                        .equals(target.asString(""))
                                && port.path("protocol").equals(declared.path("protocol")));
    }

    private boolean lacksTarget(Port port) {
        var selected = selected(port.service);
        return !selected.isEmpty() && selected.stream().noneMatch(pod -> hasTarget(pod, port));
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
        String cause;
        String advice;
        var target = declaration(port).path("targetPort");
        if (lacksTarget(port) && !target.isString()) {
            cause =
                    "Port %s leads to %s, which its Pods no longer declare."
                            .formatted(port.number, target);
            advice =
                    "Set targetPort to the port on which the container listens, or declare that"
                            + " port.";
        } else if (lacksTarget(port)) {
            cause =
                    "Port %s has no endpoints: no Pod has a port named %s."
                            .formatted(port.number, target);
            advice = "Give the container's port the name that targetPort has.";
        } else if (selected(port.service).isEmpty()) {
            cause =
                    "No Pod matches the selector %s."
                            .formatted(spec(port.service).path("selector"));
            advice =
                    "Select by labels that the Pods have, and that do not change with the version.";
        } else {
            cause = "None of its Pods is ready.";
            advice = "Fix the rollout of its Pods.";
        }
        return UpgradeFinding.of(Verdict.NO_ENDPOINTS, port.service, cause, advice)
                .with(FieldDelta.lines(routingChanges(port), FieldDelta::asChange));
    }

    private List<FieldDelta> routingChanges(Port port) {
        return upgrade.manifestChanges(port.service).stream()
                .filter(each ->
                        each.isUnder("spec.selector") || each.path().endsWith(".targetPort"))
                .toList();
    }

    /**
     * Returns whether any update of a workload has a gap: it has one Pod, or its strategy has
     * always allowed it.
     */
    private boolean alwaysHasGap(ObjectRef owner) {
        var old = upgrade.before().state().workload(owner);
        var next = upgrade.after().state().workload(owner);
        return old != null
                && next != null
                && (old.replicas() <= 1
                        || Json.at(old.object(), "spec", "strategy")
                                .equals(Json.at(next.object(), "spec", "strategy")))
                && ClusterState.uid(old.object()).equals(ClusterState.uid(next.object()));
    }

    private Stream<Workload> owners(Port port) {
        var selected = selected(port.service);
        var state = upgrade.after().state();
        return state.workloads().stream()
                .filter(each -> state.podsOf(each).stream().anyMatch(selected::contains));
    }

    private boolean needsEgress(Port port) {
        return owners(port).anyMatch(each -> upgrade.needsEgress(each, upgrade.after().state()));
    }

    private UpgradeFinding gap(Port port) {
        var owners = owners(port).map(Workload::ref).toList();
        var changes = routingChanges(port);
        if (!changes.isEmpty()) {
            return UpgradeFinding.of(
                            Verdict.GAP,
                            port.service,
                            "Port %s has no endpoints until a new Pod is ready: the old Pods no longer match."
                                    .formatted(port.number),
                            "Change the Pods in one release, so that they match both ways, and the"
                                    + " Service in the next.")
                    .with(FieldDelta.lines(changes, FieldDelta::asChange))
                    // A selector with the version changes in every update.
                    .warningIf(
                            changes.stream()
                                    .allMatch(each ->
                                            each.isUnder("spec.selector") && each.isOfVersions()));
        }
        boolean usual = owners.stream().allMatch(this::alwaysHasGap);
        return UpgradeFinding.of(
                        Verdict.GAP,
                        port.service,
                        usual
                                ? "It has no endpoints until a new Pod is ready, as in every update"
                                        + " of its Pods."
                                : "It has no endpoints until a new Pod is ready, because this"
                                        + " upgrade stops all old ones first.",
                        "Run more than one replica with a rolling update, or plan for the"
                                + " downtime.")
                .with(
                        owners.stream()
                                .map(each -> "Its Pods belong to %s.".formatted(each))
                                .toList())
                .warningIf(usual);
    }
}
