package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.selector.LabelSelector;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reports the connections to a Service's Pods that the ingress rules of NetworkPolicies allowed,
 * and no longer do. An address block or a selector of namespaces counts as a match.
 */
final class NetworkPolicyRule {

    private static final String ADVICE =
            "Change the policy together with the labels and ports, and select by labels that do not"
                    + " change with the version.";

    /**
     * A connection to the target of a Service's port.
     *
     * @param client a Pod, or null for any client that a rule names
     */
    private record Connection(@Nullable JsonNode client, JsonNode server, JsonNode servicePort) {

        boolean isBlockedIn(ClusterState state) {
            var isolating = isolating(state);
            return !isolating.isEmpty()
                    && isolating.stream()
                            .flatMap(policy -> policy.path("ingress").valueStream())
                            .noneMatch(rule ->
                                    allows(rule.path("ports"), this::isPort)
                                            && allows(rule.path("from"), this::isClient));
        }

        /** Returns the specs of the policies that select the server. */
        List<JsonNode> isolating(ClusterState state) {
            return state.ofKind("NetworkPolicy").stream()
                    .filter(each ->
                            ObjectRef.of(each)
                                    .namespace()
                                    .equals(Json.text(server, "metadata", "namespace")))
                    .map(each -> each.path("spec"))
                    .filter(spec ->
                            Json.strings(spec.path("policyTypes")).contains("Ingress")
                                    && selects(spec, server))
                    .toList();
        }

        private static boolean allows(JsonNode items, Predicate<JsonNode> matches) {
            return items.isEmpty() || items.valueStream().anyMatch(matches);
        }

        private boolean isClient(JsonNode peer) {
            return client == null || selects(peer, client);
        }

        private static boolean selects(JsonNode holder, JsonNode pod) {
            return LabelSelector.of(holder.path("podSelector"))
                    .matches(Json.at(pod, "metadata", "labels"));
        }

        private boolean isPort(JsonNode allowed) {
            int first = number(allowed.path("port"));
            return allowed.path("protocol").equals(servicePort.path("protocol"))
                    && (!allowed.has("port")
                            || (first <= port() && port() <= allowed.path("endPort").asInt(first)));
        }

        /** Returns 0 if the server lacks the named port. */
        int port() {
            return number(servicePort.path("targetPort"));
        }

        private int number(JsonNode port) {
            return port.isNumber()
                    ? port.asInt()
                    : PodReferences.containers(server.path("spec")).stream()
                            .flatMap(each -> each.path("ports").valueStream())
                            .filter(each -> each.path("name").equals(port))
                            .mapToInt(each -> each.path("containerPort").asInt(0))
                            .findFirst()
                            .orElse(0);
        }
    }

    /** A workload of both versions, with one Pod of each. */
    private record Replaced(Workload workload, JsonNode oldPod, JsonNode newPod) {}

    private final ClusterState before;
    private final ClusterState after;
    private final boolean byChart;
    private final List<Replaced> workloads = new ArrayList<>();
    private final List<UpgradeFinding> findings = new ArrayList<>();

    private NetworkPolicyRule(Transition upgrade) {
        before = upgrade.before().state();
        after = upgrade.after().state();
        byChart = upgrade.provenance().author() == Provenance.Author.CHART;
        for (var next : after.workloads()) {
            var old = before.workload(next.ref());
            var oldPods = old == null ? List.<ObjectNode>of() : before.podsOf(old);
            var newPods = after.podsOf(next);
            if (next.isReplicated() && next.isDone() && !oldPods.isEmpty() && !newPods.isEmpty()) {
                workloads.add(new Replaced(next, oldPods.getFirst(), newPods.getFirst()));
            }
        }
    }

    static List<UpgradeFinding> apply(Transition upgrade) {
        var rule = new NetworkPolicyRule(upgrade);
        for (var server : rule.workloads) {
            var oldPorts = servicePorts(rule.before, server.oldPod);
            servicePorts(rule.after, server.newPod)
                    .forEach((key, port) -> {
                        if (oldPorts.containsKey(key)) {
                            rule.compare(server, oldPorts.get(key), port);
                        }
                    });
        }
        return rule.findings;
    }

    /** Returns the ports of the Services that select a Pod, by their Service and name. */
    private static Map<String, JsonNode> servicePorts(ClusterState state, JsonNode pod) {
        var ports = new TreeMap<String, JsonNode>();
        for (var service : state.ofKind("Service")) {
            var selector = Json.at(service, "spec", "selector");
            var ref = ObjectRef.of(service);
            if (!selector.isEmpty()
                    && ref.namespace().equals(Json.text(pod, "metadata", "namespace"))
                    && LabelSelector.ofLabels(selector)
                            .matches(Json.at(pod, "metadata", "labels"))) {
                Json.at(service, "spec", "ports")
                        .forEach(port -> ports.put(ref + ":" + Json.text(port, "name"), port));
            }
        }
        return ports;
    }

    private void compare(Replaced server, JsonNode oldPort, JsonNode newPort) {
        var old = new Connection(null, server.oldPod, oldPort);
        var next = new Connection(null, server.newPod, newPort);
        if (old.isBlockedIn(before) || old.port() == 0 || next.port() == 0) {
            return;
        }

        boolean firstPolicy = old.isolating(before).isEmpty();
        if (next.isBlockedIn(after)) {
            add(
                    server,
                    "No NetworkPolicy allows its port %d any longer.".formatted(next.port()),
                    firstPolicy && !byChart);
            return;
        }
        // A first policy is there to keep some clients out.
        for (var client : firstPolicy ? List.<Replaced>of() : workloads) {
            if (new Connection(client.oldPod, server.oldPod, oldPort).isBlockedIn(before)) {
                continue;
            }
            var upgraded = new Connection(client.newPod, server.newPod, newPort);
            if (upgraded.isBlockedIn(after)) {
                // If the old policies would allow it, the new ones are meant to be narrower.
                add(
                        server,
                        "The NetworkPolicies no longer let %s reach its port %d."
                                .formatted(client.workload.ref(), next.port()),
                        !upgraded.isBlockedIn(before));
            } else if (client == server
                    && new Connection(server.newPod, server.oldPod, oldPort).isBlockedIn(after)) {
                // The members of a StatefulSet usually need each other to become ready.
                add(
                        server,
                        "During the rollout, the NetworkPolicies keep its new Pods from reaching"
                                + " the old ones.",
                        !server.workload.ref().is("StatefulSet") || server.workload.replicas() < 2);
            }
        }
    }

    private void add(Replaced server, String cause, boolean warning) {
        findings.add(
                UpgradeFinding.of(Verdict.BLOCKED, server.workload.ref(), cause, ADVICE)
                        .warningIf(warning));
    }
}
