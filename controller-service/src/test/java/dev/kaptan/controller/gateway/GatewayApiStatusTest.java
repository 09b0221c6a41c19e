package dev.kaptan.controller.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.GatewayProblem;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayRoute;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GatewayStatus;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRouteBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tests the status of Gateways and routes, and that it is written only once. */
class GatewayApiStatusTest {

    private static final String NOW = "2026-01-01T00:00:00Z";
    private static final String LATER = "2026-01-02T00:00:00Z";
    private static final GatewayProblem PENDING = new GatewayProblem("AddressNotAssigned", "wait");
    private static final GatewayReferenceResolver REFERENCES =
            new GatewayReferenceResolver(List.of(), key -> null, namespace -> Map.of());

    private static Gateway gateway(String listeners) {
        return Serialization.unmarshal(
                """
                apiVersion: gateway.networking.k8s.io/v1
                kind: Gateway
                metadata: {name: g, namespace: n, generation: 3}
                spec: {gatewayClassName: kaptan, listeners: [%s]}
                """
                        .formatted(listeners),
                Gateway.class);
    }

    private static GatewayStatus status(Gateway gateway, String address, String now) {
        return new GatewayStatusCalculator(
                        secret ->
                                secret.name().equals("bad")
                                        ? new GatewayProblem("InvalidCertificateRef", "bad")
                                        : null,
                        now)
                .of(ResolvedGateway.of(gateway, REFERENCES), address, PENDING, Map.of("a", 2));
    }

    private static String summarize(List<Condition> conditions) {
        return conditions.stream()
                .map(each ->
                        "%s=%s/%s".formatted(each.getType(), each.getStatus(), each.getReason()))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "'{name: a, port: 80, protocol: HTTP}', 10.0.0.1,"
                + " Accepted=True/Accepted Programmed=True/Programmed,"
                + " Accepted=True/Accepted ResolvedRefs=True/ResolvedRefs"
                + " Conflicted=False/NoConflicts Programmed=True/Programmed",
        "'{name: a, port: 80, protocol: HTTP}', ,"
                + " Accepted=True/Accepted Programmed=False/AddressNotAssigned,"
                + " Accepted=True/Accepted ResolvedRefs=True/ResolvedRefs"
                + " Conflicted=False/NoConflicts Programmed=False/Pending",
        "'{name: a, port: 80, protocol: SCTP}', 10.0.0.1,"
                + " Accepted=False/ListenersNotValid Programmed=False/Invalid,"
                + " Accepted=False/UnsupportedProtocol ResolvedRefs=True/ResolvedRefs"
                + " Conflicted=False/NoConflicts Programmed=False/Invalid",
        "'{name: a, port: 1, protocol: HTTPS, tls: {certificateRefs: [{name: bad}]}}', 10.0.0.1,"
                + " Accepted=True/Accepted Programmed=True/Programmed,"
                + " Accepted=True/Accepted ResolvedRefs=False/InvalidCertificateRef"
                + " Conflicted=False/NoConflicts Programmed=False/Invalid",
        "'{name: a, port: 1, protocol: HTTP}, {name: b, port: 1, protocol: HTTPS}, {name: c, port:"
                + " 2, protocol: HTTP}', 10.0.0.1,"
                + " Accepted=True/ListenersNotValid Programmed=True/Programmed,"
                + " Accepted=False/ProtocolConflict ResolvedRefs=True/ResolvedRefs"
                + " Conflicted=True/ProtocolConflict Programmed=False/Invalid"
    })
    void reportsTheConditionsOfAGatewayAndItsFirstListener(
            String listeners, String address, String ofGateway, String ofListener) {
        var status = status(gateway(listeners), address, NOW);
        assertThat(summarize(status.getConditions())).isEqualTo(ofGateway);
        assertThat(summarize(status.getListeners().getFirst().getConditions()))
                .isEqualTo(ofListener);
        assertThat(status.getListeners().getFirst().getAttachedRoutes()).isEqualTo(2);
        assertThat(status.getConditions())
                .allSatisfy(each -> assertThat(each.getObservedGeneration()).isEqualTo(3));
    }

    /** Otherwise each write would trigger the next. */
    @Test
    void aWrittenStatusNeedsNoFurtherWrite() {
        var gateway = gateway("{name: a, port: 80, protocol: HTTP}");
        var written = status(gateway, "10.0.0.1", NOW);
        var stored = new GatewayBuilder(gateway).withStatus(written).build();
        assertThat(status(stored, "10.0.0.1", LATER)).isEqualTo(written);
        assertThat(status(stored, null, LATER).getConditions())
                .extracting(Condition::getLastTransitionTime)
                .containsExactly(NOW, LATER);
    }

    private static HTTPRoute route(String spec) {
        return Serialization.unmarshal(
                """
                apiVersion: gateway.networking.k8s.io/v1
                kind: HTTPRoute
                metadata: {name: r, namespace: n, generation: 1}
                spec: %s
                status:
                  parents:
                    - controllerName: other.example/gateway
                      parentRef: {name: theirs}
                      conditions: []
                """
                        .formatted(spec),
                HTTPRoute.class);
    }

    private static RouteStatusUpdate status(HTTPRoute route, String now) {
        var gateway = gateway("{name: a, port: 80, protocol: HTTP, hostname: h.example}");
        return RouteStatusUpdate.of(
                ResolvedRoute.of(GatewayRoute.of(route), REFERENCES),
                Map.of(ObjectKey.of(gateway), ResolvedGateway.of(gateway, REFERENCES)),
                REFERENCES,
                now);
    }

    @ParameterizedTest
    @CsvSource({
        "'{parentRefs: [{name: g}], rules: [{matches: [{}]}]}',"
                + " Accepted=True/Accepted ResolvedRefs=True/ResolvedRefs, 1",
        "'{parentRefs: [{name: g}], rules: [{backendRefs: [{name: x, port: 80}]}]}',"
                + " Accepted=True/Accepted ResolvedRefs=False/BackendNotFound, 1",
        "'{parentRefs: [{name: g}], hostnames: [o.example], rules: []}',"
                + " Accepted=False/NoMatchingListenerHostname ResolvedRefs=True/ResolvedRefs, 0",
        "'{parentRefs: [{name: g}], rules: [{filters: [{type: CORS}]}]}',"
                + " Accepted=False/UnsupportedValue ResolvedRefs=True/ResolvedRefs, 0",
        "'{parentRefs: [{name: g}], rules: [{filters: [{type: CORS}]}, {}]}',"
                + " Accepted=True/Accepted ResolvedRefs=True/ResolvedRefs"
                + " PartiallyInvalid=True/UnsupportedValue, 1"
    })
    void aRouteHasAStatusForEachParentReference(String spec, String expected, int listeners) {
        var status = status(route(spec), NOW);
        assertThat(summarize(status.parents().getFirst().getConditions())).isEqualTo(expected);
        assertThat(status.listeners().values().stream().mapToInt(List::size).sum())
                .isEqualTo(listeners);
    }

    @Test
    void keepsRouteStatusesOfOtherControllers() {
        var route = route("{parentRefs: [{name: g}, {name: theirs}], rules: [{}]}");
        var status = status(route, NOW);
        assertThat(status.hasChanged()).isTrue();
        assertThat(status.entries())
                .extracting(each -> each.getParentRef().getName())
                .containsExactly("theirs", "g");

        var stored =
                new HTTPRouteBuilder(route)
                        .editStatus()
                        .withParents(status.entries().reversed())
                        .endStatus()
                        .build();
        assertThat(status(stored, LATER).hasChanged()).isFalse();

        stored.getSpec().setParentRefs(List.of());
        assertThat(status(stored, LATER).hasChanged()).isTrue();
        assertThat(status(stored, LATER).entries())
                .extracting(each -> each.getParentRef().getName())
                .containsExactly("theirs");

        stored.getStatus()
                .getParents()
                .removeIf(each -> each.getParentRef().getName().equals("theirs"));
        assertThat(GatewayRoute.of(stored).withParents(status(stored, LATER).entries()))
                .extracting("status")
                .isNull();
    }
}
