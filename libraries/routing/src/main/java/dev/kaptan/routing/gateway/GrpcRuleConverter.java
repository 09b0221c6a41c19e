package dev.kaptan.routing.gateway;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCBackendRef;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCMethodMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRouteFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRouteMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRouteRule;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPBackendRef;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPBackendRefBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPPathMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPPathMatchBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteFilter;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteFilterBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteMatch;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteMatchBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRule;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteRuleBuilder;

import java.util.List;

/** Expresses a GRPCRoute rule as an HTTPRoute rule. The path of a call is /SERVICE/METHOD. */
final class GrpcRuleConverter {

    private GrpcRuleConverter() {}

    static HTTPRouteRule convert(GRPCRouteRule rule) {
        var matches =
                rule.getMatches().isEmpty() ? List.of(new GRPCRouteMatch()) : rule.getMatches();
        return new HTTPRouteRuleBuilder()
                .withMatches(matches.stream().map(GrpcRuleConverter::match).toList())
                .withFilters(filters(rule.getFilters()))
                .withBackendRefs(
                        rule.getBackendRefs().stream().map(GrpcRuleConverter::backend).toList())
                .withSessionPersistence(rule.getSessionPersistence())
                .build();
    }

    private static HTTPRouteMatch match(GRPCRouteMatch match) {
        var converted =
                new HTTPRouteMatchBuilder()
                        .withPath(
                                path(requireNonNullElse(match.getMethod(), new GRPCMethodMatch())));
        for (var header : match.getHeaders()) {
            converted
                    .addNewHeader()
                    .withType(header.getType())
                    .withName(header.getName())
                    .withValue(header.getValue())
                    .endHeader();
        }
        return converted.build();
    }

    private static HTTPPathMatch path(GRPCMethodMatch match) {
        var service = requireNonNullElse(match.getService(), "");
        var method = requireNonNullElse(match.getMethod(), "");
        var type = requireNonNullElse(match.getType(), "Exact");
        var path = new HTTPPathMatchBuilder();
        if (!type.equals("Exact")) {
            return path.withType(type).build();
        }
        if (method.isEmpty()) {
            return path.withType("PathPrefix").withValue("/" + service).build();
        }
        return service.isEmpty()
                ? path.withType(GatewayRoute.METHOD_OF_ANY_SERVICE).withValue("/" + method).build()
                : path.withType("Exact").withValue("/" + service + "/" + method).build();
    }

    private static List<HTTPRouteFilter> filters(List<GRPCRouteFilter> filters) {
        return filters.stream()
                .map(each ->
                        new HTTPRouteFilterBuilder()
                                .withType(each.getType())
                                .withRequestHeaderModifier(each.getRequestHeaderModifier())
                                .withResponseHeaderModifier(each.getResponseHeaderModifier())
                                .withRequestMirror(each.getRequestMirror())
                                .build())
                .toList();
    }

    private static HTTPBackendRef backend(GRPCBackendRef backend) {
        return new HTTPBackendRefBuilder()
                .withGroup(backend.getGroup())
                .withKind(backend.getKind())
                .withNamespace(backend.getNamespace())
                .withName(backend.getName())
                .withPort(backend.getPort())
                .withWeight(backend.getWeight())
                .withFilters(filters(backend.getFilters()))
                .build();
    }
}
