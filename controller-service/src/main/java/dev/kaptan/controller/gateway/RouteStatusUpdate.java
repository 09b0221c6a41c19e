package dev.kaptan.controller.gateway;

import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.gateway.GatewayProblem;
import dev.kaptan.client.gateway.GatewayReferenceResolver;
import dev.kaptan.client.gateway.ResolvedGateway;
import dev.kaptan.client.gateway.ResolvedRoute;
import dev.kaptan.client.gateway.RouteAttachment;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteStatus;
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
 * What users are told of a route.
 *
 * @param others what other controllers say
 * @param before what was said here
 * @param parents what is to be said here: one for each reference to a Gateway of this controller
 * @param listeners that have accepted the route, by their Gateway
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
     * @param gateways those of this controller
     */
    static RouteStatusUpdate of(
            HTTPRoute route,
            Map<ObjectKey, ResolvedGateway> gateways,
            GatewayReferenceResolver references,
            String now) {
        var plan = ResolvedRoute.of(route, references);
        var parents = new ArrayList<RouteParentStatus>();
        var ours = said(route, true);
        var listeners = new LinkedHashMap<ObjectKey, List<String>>();
        for (var parent : route.getSpec().getParentRefs()) {
            var key = RouteAttachment.gatewayOf(route, parent);
            var gateway = key == null ? null : gateways.get(key);
            if (key != null && gateway != null) {
                var attachment = RouteAttachment.of(route, parent, gateway, references);
                var refusal = refusal(attachment, plan);
                if (refusal == null && attachment instanceof RouteAttachment.Attached attached) {
                    attached.listeners()
                            .forEach(each ->
                                    add(listeners, key, each.listener().listener().getName()));
                }
                parents.add(
                        new RouteParentStatusBuilder()
                                .withControllerName(GatewayController.NAME)
                                .withParentRef(parent)
                                .withConditions(
                                        conditions(plan, refusal, before(ours, parent), now))
                                .build());
            }
        }
        return new RouteStatusUpdate(said(route, false), ours, parents, listeners);
    }

    /** Other controllers may put the entries into another order: that is no reason to write. */
    boolean isNews() {
        return !parents.equals(before);
    }

    /**
     * Null if there is nothing to say: the client leaves out empty lists, but the API wants one.
     */
    @Nullable HTTPRouteStatus toBeWritten() {
        return others.isEmpty() && parents.isEmpty()
                ? null
                : new HTTPRouteStatus(Stream.concat(others.stream(), parents.stream()).toList());
    }

    private static void add(Map<ObjectKey, List<String>> listeners, ObjectKey key, String name) {
        var names = listeners.computeIfAbsent(key, absent -> new ArrayList<>());
        if (!names.contains(name)) {
            names.add(name);
        }
    }

    private static List<RouteParentStatus> said(HTTPRoute route, boolean byUs) {
        return route.getStatus() == null
                ? List.of()
                : route.getStatus().getParents().stream()
                        .filter(each ->
                                GatewayController.NAME.equals(each.getControllerName()) == byUs)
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

    private static @Nullable GatewayProblem refusal(RouteAttachment attachment, ResolvedRoute plan) {
        if (attachment instanceof RouteAttachment.Rejected(GatewayProblem problem)) {
            return problem;
        }
        var problems = plan.problems();
        boolean none = !problems.isEmpty() && problems.size() == plan.rules().size();
        return none ? new GatewayProblem(problems.getFirst().reason(), all(problems)) : null;
    }

    private static List<Condition> conditions(
            ResolvedRoute plan,
            @Nullable GatewayProblem refusal,
            @Nullable List<Condition> before,
            String now) {
        var ignored =
                plan.ignored().isEmpty()
                        ? ""
                        : "; without effect, because not supported: "
                                + String.join(", ", plan.ignored());
        var conditions =
                new ConditionsEditor(before, plan.route().getMetadata().getGeneration(), now)
                        .set("Accepted", "Accepted", "the route is served" + ignored, refusal)
                        .set(
                                "ResolvedRefs",
                                "ResolvedRefs",
                                "all backends exist",
                                plan.unresolved().findFirst().orElse(null));
        var problems = plan.problems();
        return refusal == null && !problems.isEmpty()
                ? conditions
                        .put(
                                "PartiallyInvalid",
                                "True",
                                problems.getFirst().reason(),
                                "Dropped Rule(s), whose requests are answered with an error: "
                                        + all(problems))
                        .all()
                : conditions.remove("PartiallyInvalid").all();
    }

    private static String all(List<GatewayProblem> problems) {
        return problems.stream().map(GatewayProblem::message).collect(Collectors.joining("; "));
    }
}
