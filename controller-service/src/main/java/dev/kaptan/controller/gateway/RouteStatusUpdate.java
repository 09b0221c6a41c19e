package dev.kaptan.controller.gateway;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.GatewayProblem;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayRoute;
import dev.kaptan.routing.gateway.ListenerOwner;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.routing.gateway.RouteAttachment;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ParentReference;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteParentStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.RouteParentStatusBuilder;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The computed {@code status.parents} of a route.
 *
 * @param others the entries of other controllers
 * @param before this controller's current entries
 * @param parents this controller's desired entries, one for each parentRef to a Gateway that it
 *     manages
 * @param listeners the IDs of the listeners that accepted the route, by Gateway
 */
record RouteStatusUpdate(
        List<RouteParentStatus> others,
        List<RouteParentStatus> before,
        List<RouteParentStatus> parents,
        Map<ObjectKey, List<String>> listeners) {

    RouteStatusUpdate {
        others = List.copyOf(others);
        before = List.copyOf(before);
        parents = List.copyOf(parents);
        listeners = Map.copyOf(listeners);
    }

    /**
     * Computes the status of a route.
     *
     * @param gateways the Gateways that this controller manages
     */
    static RouteStatusUpdate of(
            ResolvedRoute plan,
            Map<ObjectKey, ResolvedGateway> gateways,
            GatewayReferenceResolver references,
            String now) {
        var route = plan.route();
        var parents = new ArrayList<RouteParentStatus>();
        var ours = parentStatuses(route, true);
        var listeners = new LinkedHashMap<ObjectKey, List<String>>();
        for (var parent : route.parentRefs()) {
            var gateway = gatewayOf(ListenerOwner.of(route, parent), gateways);
            if (gateway != null) {
                var key = ObjectKey.of(gateway.gateway());
                var attachment = RouteAttachment.of(route, parent, gateway, references);
                var rejection = rejection(attachment, plan);
                if (rejection == null && attachment instanceof RouteAttachment.Attached attached) {
                    attached.listeners().forEach(each -> add(listeners, key, each.listener().id()));
                }
                parents.add(
                        new RouteParentStatusBuilder()
                                .withControllerName(GatewayController.CONTROLLER_NAME)
                                .withParentRef(parent)
                                .withConditions(
                                        conditions(plan, rejection, before(ours, parent), now))
                                .build());
            }
        }
        return new RouteStatusUpdate(parentStatuses(route, false), ours, parents, listeners);
    }

    /**
     * Returns whether this controller's entries changed. Entries of other controllers are ignored.
     */
    boolean hasChanged() {
        return !parents.equals(before);
    }

    /** Returns the desired entries of all controllers. */
    List<RouteParentStatus> entries() {
        return Stream.concat(others.stream(), parents.stream()).toList();
    }

    private static @Nullable ResolvedGateway gatewayOf(
            @Nullable ListenerOwner parent, Map<ObjectKey, ResolvedGateway> gateways) {
        if (parent == null) {
            return null;
        }
        return parent.isGateway()
                ? gateways.get(parent.key())
                : gateways.values().stream()
                        .filter(each -> each.includes(parent))
                        .findFirst()
                        .orElse(null);
    }

    private static void add(Map<ObjectKey, List<String>> listeners, ObjectKey key, String name) {
        var names = listeners.computeIfAbsent(key, absent -> new ArrayList<>());
        if (!names.contains(name)) {
            names.add(name);
        }
    }

    private static List<RouteParentStatus> parentStatuses(GatewayRoute route, boolean ours) {
        return route.parents().stream()
                .filter(each ->
                        GatewayController.CONTROLLER_NAME.equals(each.getControllerName()) == ours)
                .toList();
    }

    private static @Nullable List<Condition> before(
            List<RouteParentStatus> ours, ParentReference parent) {
        return ours.stream()
                .filter(each -> parent.equals(each.getParentRef()))
                .findFirst()
                .map(RouteParentStatus::getConditions)
                .orElse(null);
    }

    private static @Nullable GatewayProblem rejection(
            RouteAttachment attachment, ResolvedRoute plan) {
        if (attachment instanceof RouteAttachment.Rejected(GatewayProblem problem)) {
            return problem;
        }
        var problems = plan.problems();
        boolean none = !problems.isEmpty() && problems.size() == plan.rules().size();
        return none ? new GatewayProblem(problems.getFirst().reason(), all(problems)) : null;
    }

    private static List<Condition> conditions(
            ResolvedRoute plan,
            @Nullable GatewayProblem rejection,
            @Nullable List<Condition> before,
            String now) {
        var ignored =
                plan.ignored().isEmpty()
                        ? ""
                        : "; ignored because not supported: " + String.join(", ", plan.ignored());
        var conditions =
                new ConditionsEditor(
                                before, plan.route().object().getMetadata().getGeneration(), now)
                        .set("Accepted", "Accepted", "the route is served" + ignored, rejection)
                        .set(
                                "ResolvedRefs",
                                "ResolvedRefs",
                                "all backends exist",
                                plan.unresolved().findFirst().orElse(null));
        var problems = plan.problems();
        return rejection == null && !problems.isEmpty()
                ? conditions
                        .put(
                                "PartiallyInvalid",
                                "True",
                                problems.getFirst().reason(),
                                "Dropped Rule(s), whose requests get an error response: "
                                        + all(problems))
                        .all()
                : conditions.remove("PartiallyInvalid").all();
    }

    private static String all(List<GatewayProblem> problems) {
        return problems.stream().map(GatewayProblem::message).collect(Collectors.joining("; "));
    }
}
