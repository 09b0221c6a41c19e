package dev.kaptan.controller.gateway;

import dev.kaptan.routing.gateway.GatewayProblem;

import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClass;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClassStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayClassStatusBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.SupportedFeature;

import java.util.List;

/** Computes the status of a GatewayClass. */
final class GatewayClassStatusCalculator {

    /** The supported features, by their conformance test names, in alphabetical order. */
    private static final List<String> FEATURES =
            List.of(
                    "BackendTLSPolicy",
                    "BackendTLSPolicySANValidation",
                    "GRPCRoute",
                    "GRPCRouteNamedRouteRule",
                    "GRPCRouteRequestHeaderModifier",
                    "Gateway",
                    "GatewayAddressEmpty",
                    "GatewayHTTPListenerIsolation",
                    "GatewayInfrastructurePropagation",
                    "GatewayPort8080",
                    "GatewayStaticAddresses",
                    "HTTPRoute",
                    "HTTPRoute303RedirectStatusCode",
                    "HTTPRoute307RedirectStatusCode",
                    "HTTPRoute308RedirectStatusCode",
                    "HTTPRouteBackendProtocolH2C",
                    "HTTPRouteBackendProtocolWebSocket",
                    "HTTPRouteBackendRequestHeaderModification",
                    "HTTPRouteBackendTimeout",
                    "HTTPRouteCORS",
                    "HTTPRouteHostRewrite",
                    "HTTPRouteMethodMatching",
                    "HTTPRouteNamedRouteRule",
                    "HTTPRouteParentRefPort",
                    "HTTPRoutePathRedirect",
                    "HTTPRoutePathRewrite",
                    "HTTPRoutePortRedirect",
                    "HTTPRouteQueryParamMatching",
                    "HTTPRouteRequestMirror",
                    "HTTPRouteRequestMultipleMirrors",
                    "HTTPRouteRequestPercentageMirror",
                    "HTTPRouteRequestTimeout",
                    "HTTPRouteResponseHeaderModification",
                    "HTTPRouteSchemeRedirect",
                    "ListenerSet",
                    "ReferenceGrant",
                    "TCPRoute",
                    "TLSRoute",
                    "UDPRoute");

    private GatewayClassStatusCalculator() {}

    static GatewayClassStatus of(GatewayClass gatewayClass, String now) {
        var status = gatewayClass.getStatus();
        var problem =
                gatewayClass.getSpec().getParametersRef() == null
                        ? null
                        : new GatewayProblem(
                                "InvalidParameters", "spec.parametersRef is not supported");
        return new GatewayClassStatusBuilder()
                .withConditions(
                        new ConditionsEditor(
                                        status == null ? null : status.getConditions(),
                                        gatewayClass.getMetadata().getGeneration(),
                                        now)
                                .set("Accepted", "Accepted", "Gateways are served", problem)
                                .all())
                .withSupportedFeatures(FEATURES.stream().map(SupportedFeature::new).toList())
                .build();
    }
}
