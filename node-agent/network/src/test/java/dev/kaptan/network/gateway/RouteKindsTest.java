package dev.kaptan.network.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNullElse;

import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.network.http.BackendProtocol;
import dev.kaptan.network.http.BackendTls;
import dev.kaptan.network.http.IncomingRequest;
import dev.kaptan.network.http.RoutingDecision;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayRoute;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.routing.gateway.RouteKind;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.BackendTLSPolicy;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.GRPCRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.ListenerSet;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TCPRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.TLSRoute;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.UDPRoute;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.netty.handler.codec.http.DefaultHttpHeaders;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tests the kinds of routes, their filters, and BackendTLSPolicies with the results that the
 * Gateway API's conformance cases expect.
 */
class RouteKindsTest {

    private static final GatewayReferenceResolver REFERENCES =
            new GatewayReferenceResolver(
                    List.of(),
                    key -> key.name().equals("missing") ? null : service(),
                    namespace -> Map.of());

    private final List<GatewayRoute> routes = new ArrayList<>();
    private final List<BackendTLSPolicy> policies = new ArrayList<>();
    private final List<ListenerSet> sets = new ArrayList<>();
    private String listeners = "{name: web, port: 1, protocol: HTTP}";

    @ParameterizedTest
    @CsvSource({
        "/echo.Echo/One, one",
        "/echo.Echo/Two, two",
        "/echo.Echo/Any, service",
        "/other.Other/Any, method",
        "/echo.Echoes/One, 404",
        "/other.Other/Many, 404"
    })
    void theMostSpecificGrpcMethodWins(String path, String expected) {
        grpc(
                """
                rules: [
                  {matches: [{method: {method: Any}}], backendRefs: [{name: method, port: 80}]},
                  {matches: [{method: {service: echo.Echo}}], backendRefs: [{name: service, port: 80}]},
                  {matches: [{method: {service: echo.Echo, method: One}}], backendRefs: [{name: one, port: 80}]},
                  {matches: [{method: {service: echo.Echo, method: Two}}], backendRefs: [{name: two, port: 80}]}]
                """);
        assertThat(describe(decide("h", path, ""))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "Version=one, a",
        "Version=two, b",
        "Version=two Color=orange, a",
        "Version=two Color=blue, b",
        "Color=orange, 404",
        "Other=one, 404",
        "Color=blue, a",
        "Color=green, a"
    })
    void grpcRulesWithMoreHeadersWin(String headers, String expected) {
        grpc(
                """
                rules: [
                  {matches: [{headers: [{name: version, value: one}]}], backendRefs: [{name: a, port: 80}]},
                  {matches: [{headers: [{name: version, value: two}]}], backendRefs: [{name: b, port: 80}]},
                  {matches: [{headers: [{name: version, value: two}, {name: color, value: orange}]}], backendRefs: [{name: a, port: 80}]},
                  {matches: [{headers: [{name: color, value: blue}]}, {headers: [{name: color, value: green}]}], backendRefs: [{name: a, port: 80}]}]
                """);
        assertThat(describe(decide("h", "/echo.Echo/One", headers))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "bar.com, a",
        "foo.bar.com, b",
        "baz.bar.com, c",
        "many.labels.bar.com, c",
        "foo.com, 404"
    })
    void aGrpcCallGoesToTheListenerOfItsHost(String host, String expected) {
        listeners =
                "{name: a, port: 1, protocol: HTTP, hostname: bar.com}, {name: b, port: 1,"
                    + " protocol: HTTP, hostname: foo.bar.com}, {name: c, port: 1, protocol: HTTP,"
                    + " hostname: '*.bar.com'}";
        for (var name : List.of("a", "b", "c")) {
            grpc("rules: [{backendRefs: [{name: %s, port: 80}]}]".formatted(name))
                    .parentRefs()
                    .getFirst()
                    .setSectionName(name);
        }
        assertThat(describe(decide(host, "/echo.Echo/One", ""))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"80, H2C", "443, H2"})
    void aGrpcBackendGetsHttp2AndModifiedHeaders(int port, BackendProtocol protocol) {
        grpc(
                """
                rules: [{backendRefs: [{name: a, port: %d}, {name: b, port: 80, weight: 0}],
                  filters: [{type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: a, value: b}]}}]}]
                """
                        .formatted(port));
        var forward = (RoutingDecision.Forward) decide("h", "/echo.Echo/One", "");
        var headers = new DefaultHttpHeaders();
        forward.requestHeaders().accept(headers);
        assertThat(describe(forward)).isEqualTo("a");
        assertThat(forward.options().protocol()).isEqualTo(protocol);
        assertThat(headers.get("a")).isEqualTo("b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{backendRefs: [{name: missing, port: 80}]}",
                "{backendRefs: [{name: a, port: 80}], filters: [{type: ExtensionRef}]}"
            })
    void anInvalidGrpcRuleIsUnavailable(String rule) {
        grpc("rules: [%s]".formatted(rule));
        assertThat(describe(decide("h", "/echo.Echo/One", ""))).isEqualTo("503");
    }

    @ParameterizedTest
    @CsvSource({"/port, port.example", "/other, older.example"})
    void thePolicyForThePortWinsAndThenTheOldest(String path, String serverName) {
        http(
                """
                rules: [{matches: [{path: {value: /port}}], backendRefs: [{name: a, port: 443}]},
                  {matches: [{}], backendRefs: [{name: a, port: 80}]}]
                """);
        var validation =
                "hostname: %s.example, wellKnownCACertificates: System, subjectAltNames: [{type:"
                        + " URI, uri: 'spiffe://a'}]";
        policy("", validation.formatted("older"));
        policy("", validation.formatted("newer"));
        policy(", sectionName: secure", validation.formatted("port"));
        assertThat(((RoutingDecision.Forward) decide("h", path, "")).options().tls())
                .isEqualTo(new BackendTls(serverName, List.of(), List.of("spiffe://a")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "caCertificateRefs: [{group: '', kind: ConfigMap, name: none}]",
                "caCertificateRefs: [{group: x, kind: Other, name: ca}]",
                "wellKnownCACertificates: x.example/other",
                "caCertificateRefs: []"
            })
    void anInvalidPolicyNeverFallsBackToPlainText(String validation) {
        http("rules: [{matches: [{}], backendRefs: [{name: a, port: 80}]}]");
        policy("", "hostname: a.example, " + validation);
        assertThat(describe(decide("h", "/", ""))).isEqualTo("500");
    }

    @ParameterizedTest
    @CsvSource({
        "abc.example.com, exact",
        "a.b.example.com, wild",
        "one.example.com, one",
        "other.org, any",
        "unknown.org, ",
        "gone.org, ",
        "'', "
    })
    void aTlsConnectionGoesToTheMostSpecificListenerAndRoute(String serverName, String expected) {
        var listener = "{name: %s, port: 1, protocol: TLS, tls: {mode: Passthrough}, hostname: %s}";
        listeners =
                String.join(
                        ",",
                        listener.formatted("exact", "abc.example.com"),
                        listener.formatted("wild", "'*.example.com'"),
                        listener.formatted("any", "null"));
        tls("wild", "wild", "'*.com'");
        tls("wild", "one", "one.example.com, abc.example.com");
        tls("exact", "exact", "'*.example.com'");
        tls("any", "any", "other.org, a.b.example.com");
        tls("any", "newer", "other.org");
        tls("any", "missing", "gone.org");
        http("rules: [{matches: [{}], backendRefs: [{name: web, port: 80}]}]");
        var backend =
                streamPorts(RouteKind.TLS)
                        .get(1)
                        .route(serverName, InetAddress.getLoopbackAddress());
        assertThat(backend == null ? null : backend.service().name()).isEqualTo(expected);
        assertThat(httpPorts()).isEmpty();
    }

    @Test
    void theOldestTcpAndUdpRoutesShareAPortNumber() {
        listeners =
                "{name: tcp, port: 1, protocol: TCP}, {name: udp, port: 1, protocol: UDP}, {name:"
                        + " idle, port: 2, protocol: TCP}";
        var spec =
                "parentRefs: [{name: g, port: 1}], rules: [{backendRefs: [{name: drained, port: 80,"
                        + " weight: 0}, {name: %s, port: 80}]}]";
        routes.add(GatewayRoute.of(object(TCPRoute.class, spec.formatted("tcp"))));
        routes.add(GatewayRoute.of(object(TCPRoute.class, spec.formatted("newer"))));
        routes.add(GatewayRoute.of(object(UDPRoute.class, spec.formatted("udp"))));
        var client = InetAddress.getLoopbackAddress();
        var udp = new ServiceBackend(new ObjectKey("n", "udp"), null, 80, true, null);

        assertThat(streamPorts(RouteKind.TCP).get(1).route("", client))
                .isEqualTo(new ServiceBackend(new ObjectKey("n", "tcp"), null, 80));
        assertThat(streamPorts(RouteKind.TCP).get(2).route("", client)).isNull();
        assertThat(streamPorts(RouteKind.UDP)).containsOnlyKeys(1);
        var router = streamPorts(RouteKind.UDP).get(1);
        assertThat(router.route("", client)).isEqualTo(udp);
        assertThat(router.keeps(udp)).isTrue();
        assertThat(
                        router.keeps(
                                new ServiceBackend(
                                        new ObjectKey("n", "drained"), null, 80, true, null)))
                .isFalse();
        assertThat(httpPorts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"set.example, set", "other.example, gateway"})
    void aRouteGetsOnlyTheListenersOfItsOwnParent(String host, String expected) {
        sets.add(
                object(
                        ListenerSet.class,
                        "parentRef: {name: g}, listeners: [{name: web, port: 1, protocol: HTTP,"
                                + " hostname: set.example}]"));
        var rules = "rules: [{matches: [{}], backendRefs: [{name: %s, port: 80}]}]";
        http(rules.formatted("gateway"));
        routes.add(
                GatewayRoute.of(
                        object(
                                HTTPRoute.class,
                                "parentRefs: [{kind: ListenerSet, name: o0}], "
                                        + rules.formatted("set"))));

        assertThat(describe(decide(host, "/", ""))).isEqualTo(expected);
    }

    /** The random number is always the maximum, so only a mirror of all requests gets one. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: b | | b c",
                "name: b | , percent: 99 | c",
                "name: b | , fraction: {numerator: 7, denominator: 7} | b c",
                "name: missing | | c",
                "name: b, namespace: other | | c"
            })
    void mirrorsTheRequestsOfBothKindsToPermittedBackends(
            String backend, String share, String expected) {
        var mirror = "{type: RequestMirror, requestMirror: {backendRef: {port: 80, %s}%s}}";
        var rules =
                "rules: [{matches: [{}], backendRefs: [{name: a, port: 80}], filters: [%s, %s]}]"
                        .formatted(
                                mirror.formatted(backend, requireNonNullElse(share, "")),
                                mirror.formatted("name: c", ""));
        http("hostnames: [http], " + rules);
        grpc("hostnames: [grpc], " + rules);

        for (var host : List.of("http", "grpc")) {
            assertThat(((RoutingDecision.Forward) decide(host, "/", "")).mirrors())
                    .map(RouteKindsTest::describe)
                    .containsExactly(expected.split(" "));
        }
        assertThat(resolved().getFirst().unresolved()).hasSize(backend.equals("name: b") ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    https://a.example     | https://a.example      | true
                    https://a.example:443 | https://A.example      | true
                    https://a.example     | https://a.example:8443 | false
                    https://a.example     | http://a.example       | false
                    https://*.example     | https://b.a.example    | true
                    https://*.a.example   | https://ba.example     | false
                    https://*.example     | https://a.example.org  | false
                    *                     | https://a.example:1    | true
                    """)
    void corsEchoesAnAllowedOrigin(String allowed, String origin, boolean expected) {
        http(
                "rules: [{matches: [{}], backendRefs: [{name: a, port: 80}], filters: [{type: CORS, cors: {allowOrigins: ['%s'], allowMethods: ['*'], allowHeaders: ['*'], allowCredentials: true}}]}]"
                        .formatted(allowed));
        var plain = (RoutingDecision.Filtered) decide("h", "/", "Method=OPTIONS Origin=" + origin);
        var preflight =
                (RoutingDecision.Filtered)
                        decide(
                                "h",
                                "/",
                                "Method=OPTIONS Access-Control-Request-Method=PUT"
                                        + " Access-Control-Request-Headers=x-a Origin="
                                        + origin);
        var headers = new DefaultHttpHeaders();
        preflight.responseHeaders().accept(headers);

        assertThat(describe(plain.decision())).isEqualTo("a");
        assertThat(preflight.decision()).isInstanceOf(RoutingDecision.NoContent.class);
        assertThat(headers.entries())
                .map(each -> each.getValue())
                .isEqualTo(
                        expected
                                ? List.of("Origin", origin, "true", "PUT", "x-a", "5")
                                : List.of("Origin"));
    }

    @ParameterizedTest
    @CsvSource({
        "host:other.example=3, older",
        "host:a.example=3, newer",
        "parent:Gateway/n/g/tls/0=3, newer",
        "host:a.example=0, older"
    })
    void theRouteThatClaimedAHostnameFirstKeepsIt(String claims, String expected) {
        listeners = "{name: tls, port: 1, protocol: TLS, tls: {mode: Passthrough}}";
        tls("tls", "older", "a.example, other.example");
        tls("tls", "newer", "a.example");
        age(routes.getFirst().object(), routes.getLast().object(), claims);

        var backend =
                streamPorts(RouteKind.TLS)
                        .get(1)
                        .route("a.example", InetAddress.getLoopbackAddress());
        assertThat(backend.service().name()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "listener:2/HTTP/own.example=3, older",
        "listener:2/HTTP/a.example=3, newer",
        "parent:Gateway/n/g=3, newer"
    })
    void theListenerSetThatClaimedAListenerFirstKeepsIt(String claims, String expected) {
        var listener = "{name: %s, port: 2, protocol: HTTP, hostname: %s.example}";
        var spec = "parentRef: {name: g}, listeners: [%s]";
        sets.add(
                object(
                        ListenerSet.class,
                        spec.formatted(
                                listener.formatted("older", "a")
                                        + ", "
                                        + listener.formatted("own", "own"))));
        sets.add(object(ListenerSet.class, spec.formatted(listener.formatted("newer", "a"))));
        age(sets.getFirst(), sets.getLast(), claims);

        assertThat(gateway().served())
                .extracting(each -> each.listener().getName())
                .containsExactlyInAnyOrder("web", "own", expected);
    }

    private static void age(HasMetadata older, HasMetadata newer, String claimsOfOlder) {
        older.getMetadata().setCreationTimestamp("1");
        older.getMetadata().setAnnotations(Map.of(AddressClaims.ANNOTATION, claimsOfOlder));
        newer.getMetadata().setCreationTimestamp("2");
        newer.getMetadata().setName("newer");
    }

    private Map<Integer, StreamPortRouter> streamPorts(RouteKind kind) {
        return StreamPortRouter.of(
                kind,
                gateway(),
                resolved(),
                REFERENCES,
                bound -> 0,
                ObjectIsolation.logging("test"));
    }

    private static Service service() {
        return Serialization.unmarshal(
                "spec: {ports: [{name: udp, port: 80, protocol: UDP}, {name: plain, port: 80},"
                        + " {name: secure, port: 443, appProtocol: https}]}",
                Service.class);
    }

    private <T> T object(Class<T> type, String spec) {
        return Serialization.unmarshal(
                """
                apiVersion: gateway.networking.k8s.io/v1
                kind: %s
                metadata: {name: o%d, namespace: n}
                spec: {%s}
                """
                        .formatted(type.getSimpleName(), policies.size(), spec.replace('\n', ' ')),
                type);
    }

    private void http(String spec) {
        routes.add(GatewayRoute.of(object(HTTPRoute.class, "parentRefs: [{name: g}], " + spec)));
    }

    private GatewayRoute grpc(String spec) {
        routes.add(GatewayRoute.of(object(GRPCRoute.class, "parentRefs: [{name: g}], " + spec)));
        return routes.getLast();
    }

    private void tls(String listener, String backend, String hostnames) {
        var spec =
                "parentRefs: [{name: g, sectionName: %s}], rules: [{backendRefs: [{name: %s, port:"
                        + " 443}]}], hostnames: [%s]";
        routes.add(
                GatewayRoute.of(
                        object(TLSRoute.class, spec.formatted(listener, backend, hostnames))));
    }

    private void policy(String section, String validation) {
        policies.addFirst(
                object(
                        BackendTLSPolicy.class,
                        "targetRefs: [{group: '', kind: Service, name: a%s}], validation: {%s}"
                                .formatted(section, validation)));
    }

    private ResolvedGateway gateway() {
        var gateway =
                object(
                        Gateway.class,
                        "allowedListeners: {namespaces: {from: Same}}, listeners: [%s]"
                                .formatted(listeners));
        gateway.getMetadata().setName("g");
        return ResolvedGateway.of(gateway, sets, REFERENCES);
    }

    private List<ResolvedRoute> resolved() {
        return routes.stream().map(each -> ResolvedRoute.of(each, REFERENCES)).toList();
    }

    private Map<Integer, GatewayPortRouter> httpPorts() {
        return GatewayPortRouter.of(
                gateway(),
                resolved(),
                REFERENCES,
                new BackendTlsPolicies(policies, key -> null),
                bound -> bound - 1,
                ObjectIsolation.logging("test"));
    }

    private RoutingDecision decide(String host, String path, String fields) {
        var headers = new DefaultHttpHeaders();
        Stream.of(fields.split(" "))
                .filter(each -> !each.isEmpty())
                .map(each -> each.split("="))
                .forEach(pair -> headers.add(pair[0], pair[1]));
        return httpPorts()
                .get(1)
                .route(
                        new IncomingRequest(
                                headers.get("Method", "POST"),
                                host,
                                path,
                                null,
                                headers,
                                false,
                                InetAddress.getLoopbackAddress()));
    }

    private static String describe(RoutingDecision decision) {
        return decision instanceof RoutingDecision.Forward forward
                ? forward.serviceBackend().service().name()
                : Integer.toString(((RoutingDecision.Reject) decision).status());
    }
}
