package dev.kaptan.network.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;

import dev.kaptan.network.http.BackendEndpoint;
import dev.kaptan.network.http.HttpProxyServer;
import dev.kaptan.network.http.ServiceBackend;
import dev.kaptan.routing.gateway.BackendTlsPolicies;
import dev.kaptan.routing.gateway.GatewayReferenceResolver;
import dev.kaptan.routing.gateway.GatewayRoute;
import dev.kaptan.routing.gateway.ResolvedGateway;
import dev.kaptan.routing.gateway.ResolvedRoute;
import dev.kaptan.service.ObjectIsolation;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.Gateway;
import io.fabric8.kubernetes.api.model.gatewayapi.v1.HTTPRoute;
import io.fabric8.kubernetes.client.utils.Serialization;

import org.eclipse.jetty.client.ContentResponse;
import org.eclipse.jetty.client.HttpClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Sends real requests through a Gateway port and its HTTPRoutes to real servers. */
class GatewayTrafficTest {

    private static final HttpClient CLIENT = new HttpClient();
    private static final Map<String, HttpServer> SERVERS = new TreeMap<>();
    private static final CountDownLatch END = new CountDownLatch(1);
    private static final Service SERVICE =
            new ServiceBuilder()
                    .withNewSpec()
                    .addNewPort()
                    .withPort(80)
                    .endPort()
                    .endSpec()
                    .build();

    private final HttpProxyServer proxy =
            new HttpProxyServer(GatewayTrafficTest::choose, (_, _, _) -> true);

    @BeforeAll
    static void start() throws Exception {
        CLIENT.setFollowRedirects(false);
        CLIENT.start();
        for (var name : List.of("a", "b", "c")) {
            var backendEndpoint =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            backendEndpoint.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
            backendEndpoint.createContext(
                    "/",
                    exchange -> {
                        var headers = exchange.getRequestHeaders();
                        if (headers.containsKey("X-Silent")) {
                            awaitEnd();
                        }
                        var seen =
                                Stream.of("Host", "X-Set", "X-Add", "X-Gone")
                                        .map(header ->
                                                headers.containsKey(header)
                                                        ? " "
                                                                + String.join(
                                                                        ",", headers.get(header))
                                                        : " -");
                        var response =
                                (name
                                                + " "
                                                + exchange.getRequestURI()
                                                + String.join("", seen.toList()))
                                        .getBytes();
                        exchange.getResponseHeaders().add("X-Gone", "server");
                        exchange.sendResponseHeaders(200, response.length);
                        exchange.getResponseBody().write(response);
                        exchange.close();
                    });
            backendEndpoint.start();
            SERVERS.put(name, backendEndpoint);
        }
    }

    private static void awaitEnd() {
        try {
            END.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @AfterAll
    static void stop() throws Exception {
        END.countDown();
        CLIENT.stop();
        SERVERS.values().forEach(each -> each.stop(0));
    }

    @AfterEach
    void close() {
        proxy.close();
    }

    private static BackendEndpoint choose(
            ServiceBackend serviceBackend, List<BackendEndpoint> tried) {
        var backendEndpoint = SERVERS.get(serviceBackend.service().name());
        return backendEndpoint == null || !tried.isEmpty()
                ? null
                : new BackendEndpoint("127.0.0.1", backendEndpoint.getAddress().getPort());
    }

    /** Opens a Gateway with these listeners and routes and returns its port. */
    private int serve(String listeners, String... routes) {
        var references =
                new GatewayReferenceResolver(
                        List.of(),
                        key -> SERVERS.containsKey(key.name()) ? SERVICE : null,
                        namespace -> Map.of());
        var gateway =
                Serialization.unmarshal(
                        """
                        apiVersion: gateway.networking.k8s.io/v1
                        kind: Gateway
                        metadata: {name: g, namespace: n}
                        spec: {gatewayClassName: kaptan, listeners: %s}
                        """
                                .formatted(listeners),
                        Gateway.class);
        var plans =
                Arrays.stream(routes)
                        .map(spec ->
                                Serialization.unmarshal(
                                        """
                                        apiVersion: gateway.networking.k8s.io/v1
                                        kind: HTTPRoute
                                        metadata: {name: r%d, namespace: n}
                                        spec:
                                          parentRefs: [{name: g}]
                                        %s
                                        """
                                                .formatted(
                                                        Arrays.asList(routes).indexOf(spec),
                                                        spec.indent(2)),
                                        HTTPRoute.class))
                        .map(route -> ResolvedRoute.of(GatewayRoute.of(route), references))
                        .toList();
        var ports =
                GatewayPortRouter.of(
                        ResolvedGateway.of(gateway, references),
                        plans,
                        references,
                        new BackendTlsPolicies(List.of(), key -> null),
                        bound -> bound - 1,
                        ObjectIsolation.logging("test"));
        return proxy.open(ports.get(8080), null);
    }

    private static ContentResponse get(int port, String host, String path, String... headers)
            throws Exception {
        return CLIENT.newRequest("127.0.0.1", port)
                .path(path)
                .headers(all -> {
                    all.put("Host", host);
                    for (var header : headers) {
                        all.add(header.split("=")[0], header.split("=")[1]);
                    }
                })
                .send();
    }

    private static String text(ContentResponse response) {
        return response.getStatus() == 200
                ? response.getContentAsString().substring(0, 1)
                : Integer.toString(response.getStatus());
    }

    @ParameterizedTest
    @CsvSource({
        "/, , a",
        "/example, , a",
        "/v2, , b",
        "/v2/, , b",
        "/v2/example, , b",
        "/v2example, , a",
        "/foo/v2, , a",
        "/, version=two, b",
        "/, VERSION=two, b",
        "/, version=2, a",
        "/v2/exact, , c",
        "/v2/exact/, , b",
        "/?animal=whale, , c",
        "/?animal=dolphin, , a",
        "/?animal=whale, version=two, b",
        "/v2?animal=whale, , b"
    })
    void theMostSpecificMatchWins(String path, String header, String expected) throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        """
                        rules:
                          - matches: [{path: {value: /}}]
                            backendRefs: [{name: a, port: 80}]
                          - matches: [{path: {value: /v2}}, {headers: [{name: Version, value: two}]}]
                            backendRefs: [{name: b, port: 80}]
                          - matches:
                              - {path: {type: Exact, value: /v2/exact}}
                              - {queryParams: [{name: animal, value: whale}]}
                            backendRefs: [{name: c, port: 80}]
                        """);
        var headers = header == null ? new String[0] : new String[] {header};
        assertThat(text(get(port, "any.example", path, headers))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "one.example, a",
        "ONE.example:8080, a",
        "two.example, b",
        "x.two.example, b",
        "two.two.example, c",
        "one.two.example, c",
        "other, 404"
    })
    void theListenerAndRouteWithTheMostSpecificHostWin(String host, String expected)
            throws Exception {
        int port =
                serve(
                        """
                        [{name: one, port: 8080, protocol: HTTP, hostname: one.example},
                         {name: all, port: 8080, protocol: HTTP, hostname: '*.example'}]
                        """
                                .replace("\n", " "),
                        """
                        hostnames: [one.example]
                        rules: [{backendRefs: [{name: a, port: 80}], matches: [{}]}]
                        """,
                        """
                        hostnames: ['*.example']
                        rules: [{backendRefs: [{name: b, port: 80}], matches: [{}]}]
                        """,
                        """
                        hostnames: [two.two.example, one.two.example]
                        rules: [{backendRefs: [{name: c, port: 80}], matches: [{}]}]
                        """);
        assertThat(text(get(port, host, "/"))).isEqualTo(expected);
    }

    @Test
    void attachesARouteOnceDespiteRepeatedParentRefs() {
        var references =
                new GatewayReferenceResolver(List.of(), key -> null, namespace -> Map.of());
        var gateway =
                Serialization.unmarshal(
                        """
                        apiVersion: gateway.networking.k8s.io/v1
                        kind: Gateway
                        metadata: {name: g, namespace: n}
                        spec:
                          gatewayClassName: kaptan
                          listeners:
                            - {name: one, port: 8080, protocol: HTTP}
                            - {name: two, port: 8081, protocol: HTTP}
                        """,
                        Gateway.class);
        var route =
                Serialization.unmarshal(
                        """
                        apiVersion: gateway.networking.k8s.io/v1
                        kind: HTTPRoute
                        metadata: {name: r, namespace: n}
                        spec: {parentRefs: [{name: g}, {name: g}, {name: g, sectionName: one}]}
                        """,
                        HTTPRoute.class);
        assertThat(
                        GatewayPortRouter.attachedListeners(
                                GatewayRoute.of(route),
                                ResolvedGateway.of(gateway, references),
                                references))
                .extracting(hosts -> hosts.listener().listener().getName())
                .containsExactly("one", "two");
    }

    @Test
    void filtersModifyRequestsAndResponses() throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        """
                        rules:
                          - matches: [{path: {value: /old}}]
                            filters:
                              - type: RequestHeaderModifier
                                requestHeaderModifier:
                                  set: [{name: X-Set, value: new}]
                                  add: [{name: X-Add, value: more}]
                                  remove: [x-gone]
                              - type: ResponseHeaderModifier
                                responseHeaderModifier:
                                  add: [{name: X-Answer, value: 'yes'}]
                                  remove: [X-Gone]
                              - type: URLRewrite
                                urlRewrite:
                                  hostname: inner.example
                                  path: {type: ReplacePrefixMatch, replacePrefixMatch: /new}
                            backendRefs: [{name: a, port: 80}]
                        """);
        var response =
                get(port, "h.example", "/old/%2F?q=1", "X-Set=old", "X-Add=one", "X-Gone=client");
        assertThat(response.getContentAsString())
                .isEqualTo("a /new/%2F?q=1 inner.example new one,more -");
        assertThat(response.getHeaders().get("X-Answer")).isEqualTo("yes");
        assertThat(response.getHeaders().get("X-Gone")).isNull();
    }

    /** The specification's table for ReplacePrefixMatch. */
    @ParameterizedTest
    @CsvSource({
        "/foo/bar, /foo, /xyz, /xyz/bar",
        "/foo/bar, /foo, /xyz/, /xyz/bar",
        "/foo/bar, /foo/, /xyz, /xyz/bar",
        "/foo/bar, /foo/, /xyz/, /xyz/bar",
        "/foo, /foo, /xyz, /xyz",
        "/foo/, /foo, /xyz, /xyz/",
        "/foo/bar, /foo, '', /bar",
        "/foo/, /foo, '', /",
        "/foo, /foo, '', /",
        "/foo/, /foo, /, /",
        "/foo, /foo, /, /"
    })
    void replacesAPrefixByPathSegments(String path, String prefix, String by, String expected)
            throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        """
                        rules:
                          - matches: [{path: {value: %s}}]
                            filters:
                              - type: RequestRedirect
                                requestRedirect:
                                  path: {type: ReplacePrefixMatch, replacePrefixMatch: '%s'}
                        """
                                .formatted(prefix, by));
        assertThat(get(port, "h.example", path).getHeaders().get("Location"))
                .isEqualTo("http://h.example:8080" + expected);
    }

    @ParameterizedTest
    @CsvSource({
        "'{scheme: https}', 302, https://h.example/a?q",
        "'{scheme: https, port: 8443, statusCode: 301}', 301, https://h.example:8443/a?q",
        "'{hostname: o.example}', 302, http://o.example:8080/a?q",
        "'{port: 80}', 302, http://h.example/a?q",
        "'{path: {type: ReplaceFullPath, replaceFullPath: /b}}', 302, http://h.example:8080/b?q"
    })
    void aRedirectIncludesANonDefaultPort(String redirect, int status, String location)
            throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        """
                        rules:
                          - matches: [{}]
                            filters: [{type: RequestRedirect, requestRedirect: %s}]
                        """
                                .formatted(redirect));
        var response = get(port, "h.example", "/a?q");
        assertThat(response.getStatus()).isEqualTo(status);
        assertThat(response.getHeaders().get("Location")).isEqualTo(location);
    }

    /** The random number is always the maximum, so the last backend with a weight is chosen. */
    @ParameterizedTest
    @CsvSource({
        "'{name: a, port: 80}, {name: b, port: 80}', b",
        "'{name: a, port: 80}, {name: b, port: 80, weight: 0}', a",
        "'{name: a, port: 80, weight: 0}', 500",
        "'{name: a, port: 80}, {name: missing, port: 80}', 500",
        "'', 500"
    })
    void splitsRequestsByWeight(String backends, String expected) throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        "rules: [{matches: [{}], backendRefs: [%s]}]".formatted(backends));
        assertThat(text(get(port, "h.example", "/"))).isEqualTo(expected);
    }

    @Test
    void anUnsupportedRuleReturnsAnErrorInsteadOfFallingThrough() throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        """
                        rules:
                          - matches: [{}]
                            backendRefs: [{name: a, port: 80}]
                          - matches: [{path: {value: /guarded}}]
                            filters: [{type: ExtensionRef, extensionRef: {group: g, kind: Auth, name: x}}]
                            backendRefs: [{name: a, port: 80}]
                        """);
        assertThat(text(get(port, "h.example", "/"))).isEqualTo("a");
        assertThat(text(get(port, "h.example", "/guarded/x"))).isEqualTo("500");
    }

    @ParameterizedTest
    @CsvSource({"request", "backendRequest"})
    void slowRequestsTimeOut(String limit) throws Exception {
        int port =
                serve(
                        "[{name: l, port: 8080, protocol: HTTP}]",
                        """
                        rules:
                          - matches: [{}]
                            timeouts: {%s: 200ms}
                            backendRefs: [{name: a, port: 80}]
                        """
                                .formatted(limit));
        assertThat(text(get(port, "h.example", "/", "X-Silent=yes"))).isEqualTo("504");
    }
}
