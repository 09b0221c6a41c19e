package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Verifies that a namespace takes the traffic of another only with the permission for that. */
class AddressPermissionTest {

    private static final String GATEWAY_API = "gateway.networking.k8s.io/v1";
    private static final String RBAC = "rbac.authorization.k8s.io/v1";
    private static final String OK = "allowed";

    /** May do everything in the namespace {@code tenant}. */
    private static final User TENANT = User.of("tenant", User.AUTHENTICATED_GROUP);

    /** May do everything in the namespaces {@code tenant} and {@code shop}. */
    private static final User BOTH = User.of("both", User.AUTHENTICATED_GROUP);

    private static final TestServer CLUSTER = new TestServer();

    private final List<String> created = new ArrayList<>();

    @BeforeAll
    static void setUp() {
        for (var kind : List.of("Gateway", "ListenerSet", "HTTPRoute", "GRPCRoute", "TLSRoute")) {
            CLUSTER.post(
                    TestCrds.PATH,
                    """
                    {"metadata": {"name": "%1$s.gateway.networking.k8s.io", "annotations": {"api-approved.kubernetes.io": "unapproved"}},
                     "spec": {"group": "gateway.networking.k8s.io", "scope": "Namespaced", "names": {"plural": "%1$s", "kind": "%2$s"},
                      "versions": [{"name": "v1", "served": true, "storage": true,
                       "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                    """
                            .formatted(plural(kind), kind));
            Polling.await(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> CLUSTER.get("/apis/" + GATEWAY_API + "/" + plural(kind)) != null);
        }
        for (var namespace : List.of("shop", "tenant")) {
            CLUSTER.post("/api/v1/namespaces", json("{metadata: {name: %s}}".formatted(namespace)));
            CLUSTER.post(
                    "/apis/%s/namespaces/%s/rolebindings".formatted(RBAC, namespace),
                    json(
                            "{metadata: {name: all}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: both}, {kind: User, name: %s}]}"
                                    .formatted(namespace)));
        }
        CLUSTER.post(
                path("default", "Gateway"),
                json(
                        """
                        {apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: g}, spec: {allowedListeners: {namespaces: {from: All}}, listeners: [
                         {name: any, port: 80, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}},
                         {name: other, port: 81, protocol: HTTP, allowedRoutes: {namespaces: {from: All}}},
                         {name: shop, port: 443, protocol: HTTPS, hostname: a.x, allowedRoutes: {namespaces: {from: All}}},
                         {name: wild, port: 443, protocol: HTTPS, hostname: '*.y', allowedRoutes: {namespaces: {from: All}}},
                         {name: own, port: 82, protocol: HTTP},
                         {name: tls, port: 9443, protocol: TLS, allowedRoutes: {namespaces: {from: All}}}]}}
                        """));
    }

    @AfterEach
    void deleteObjects() {
        created.forEach(CLUSTER::delete);
    }

    @AfterAll
    static void close() {
        CLUSTER.close();
    }

    /** Each Ingress is {@code CLASS HOST/PATH [ANNOTATION=VALUE]}, or its spec. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nginx a.x/ | nginx a.x/cart | false
                    nginx a.x/shop | nginx a.x/tool | false
                    nginx a.x/ | nginx a.x/ canary=true | false
                    kaptan a.x/ | traefik a.x/ | false
                    nginx a.x/ | {tls: [{hosts: [a.x]}], rules: [{host: b.x}]} | false
                    kaptan *.x/ | kaptan a.x/ | false
                    nginx *.x/ | {tls: [{hosts: ['*.x']}], rules: [{host: b.y}]} | false
                    nginx a.x/ from-to-www-redirect=true | nginx www.a.x/ | false
                    nginx a.x/ | nginx b.x/ server-alias=c.x,a.x | false
                    kaptan / | kaptan localhost/ | false
                    kaptan / | kaptan a.x/ | false
                    kaptan /shop | kaptan *.x/tool | false
                    {defaultBackend: {service: {name: s, port: {number: 80}}}} | nginx a.x/ | false
                    kaptan /shop | kaptan /shop/cart | false
                    kaptan /shop | kaptan /other use-regex=true | false
                    {defaultBackend: {service: {name: s, port: {number: 80}}}} | kaptan /cart | false
                    {tls: [{secretName: s}], rules: [{host: a.x}]} | {tls: [{secretName: s}], rules: [{host: b.x}]} | false
                    nginx a.x/ | nginx b.x/ | true
                    kaptan a.x/ | kaptan *.x/ | true
                    kaptan *.x/ | kaptan a.b.x/ | true
                    kaptan a.x/ | kaptan / | true
                    {tls: [{secretName: s}], rules: [{host: a.x}]} | kaptan b.x/ | true
                    kaptan /shop | kaptan /tool | true
                    {tls: [{hosts: ['*.x']}], rules: [{host: a.x}]} | {tls: [{hosts: ['*.x']}], rules: [{host: b.x}]} | true
                    """)
    void anIngressNeedsThePermissionInTheNamespaceWhoseTrafficItTakes(
            String existing, String added, boolean free) {
        create(TestServer.ADMIN, "shop", "Ingress", ingress(existing));

        assertNeedsPermission("Ingress", ingress(added), free);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nginx a.x/tool | nginx a.x/tool proxy-body-size=1m | true
                    nginx a.x/tool | nginx a.x/tools | true
                    nginx a.x/ canary=true | nginx a.x/ canary=true | true
                    nginx a.x/tool | nginx a.x/shop/cart | false
                    nginx a.x/shop | nginx a.x/shop canary=true | false
                    nginx a.x/tool | nginx a.x/tool use-regex=true | false
                    nginx a.x/tool | kaptan a.x/tool | false
                    kaptan a.x/tool | nginx a.x/tool | false
                    nginx b.x/tool | nginx a.x/tool | false
                    """)
    void anUpdateIsJudgedOnlyByWhatItAdds(String stored, String updated, boolean free) {
        create(TestServer.ADMIN, "shop", "Ingress", ingress("nginx a.x/shop"));
        create(TestServer.ADMIN, "tenant", "Ingress", ingress(stored));

        assertThat(patch(TENANT, "Ingress", "", "{metadata: {labels: {a: b}}}")).isEqualTo(OK);
        assertThat(patch(TENANT, "Ingress", "", "{%s}".formatted(ingress(updated))))
                .contains(free ? OK : "permission to create \"ingresses\" in that namespace");
    }

    @ParameterizedTest
    @CsvSource({"a.x, true", "*.x, true", "b.x, false"})
    void aRuleWithoutAHostLosesNothingAtAHostThatANamespaceHasBeenGiven(
            String given, boolean free) {
        create(TestServer.ADMIN, "shop", "Ingress", ingress("kaptan /"));
        create(TestServer.ADMIN, "tenant", "Ingress", ingress("kaptan " + given + "/"));

        assertThat(patch(TENANT, "Ingress", "", "{%s}".formatted(ingress("kaptan a.x/more"))))
                .contains(free ? OK : "permission to create");
    }

    @Test
    void theOwnerOfAHostIsNotHinderedByAnIngressThatIsNotServed() {
        create(TestServer.ADMIN, "tenant", "Ingress", ingress("kaptan a.x/"));
        create(TestServer.ADMIN, "shop", "Ingress", ingress("kaptan b.x/"));
        CLUSTER.merge(
                path("shop", "Ingress") + "/o", json("{%s}".formatted(ingress("kaptan a.x/"))));

        assertThat(patch(TENANT, "Ingress", "", "{%s}".formatted(ingress("kaptan a.x/more"))))
                .isEqualTo(OK);
    }

    /** Each object is {@code KIND LISTENER HOSTNAME [RULE]}, with {@code -} for no hostname. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    HTTPRoute any a.x | HTTPRoute any a.x | false
                    HTTPRoute shop a.x | HTTPRoute any a.x | false
                    HTTPRoute shop a.x | HTTPRoute shop - | false
                    HTTPRoute shop - | GRPCRoute shop *.x | false
                    HTTPRoute wild - | HTTPRoute wild a.b.y | false
                    HTTPRoute any a.x | HTTPRoute own a.x | false
                    HTTPRoute any a.x | HTTPRoute later a.x | false
                    HTTPRoute any - | HTTPRoute any - {matches:[{path:{value:/a}}]} | false
                    HTTPRoute any - | HTTPRoute any a.x | false
                    HTTPRoute any - | ListenerSet 80 a.x | false
                    TLSRoute tls - | TLSRoute tls a.x | false
                    TLSRoute tls *.x | TLSRoute tls a.x | false
                    HTTPRoute any a.x | ListenerSet 80 a.x | false
                    HTTPRoute any a.x | ListenerSet 80 *.x | false
                    ListenerSet 80 *.x | ListenerSet 80 a.x | false
                    HTTPRoute any a.x | HTTPRoute any b.x | true
                    HTTPRoute any a.x | HTTPRoute any *.x | true
                    HTTPRoute any - | HTTPRoute other - | true
                    HTTPRoute own b.x | HTTPRoute any b.x | true
                    HTTPRoute wild - {filters:[]} | HTTPRoute wild a.y | true
                    HTTPRoute any a.x | ListenerSet 80 b.x | true
                    """)
    void aRouteOrListenerNeedsThePermissionInTheNamespaceWhoseTrafficItTakes(
            String existing, String added, boolean free) {
        create(TestServer.ADMIN, "shop", existing.split(" ")[0], attached(existing));

        assertNeedsPermission(added.split(" ")[0], attached(added), free);
    }

    @Test
    void anExternalIpNeedsAPermissionForTheWholeCluster() {
        var service = "metadata: {name: o}, spec: {externalIPs: [192.0.2.1], ports: [{port: 80}]}";
        var refusal = "permission to create \"services/externalips\"";
        assertThat(create(TENANT, "tenant", "Service", service)).contains(refusal);
        assertThat(create(TestServer.ADMIN, "tenant", "Service", service)).isEqualTo(OK);

        assertThat(patch(TENANT, "Service", "", "{spec: {selector: {a: b}}}")).isEqualTo(OK);
        assertThat(patch(TENANT, "Service", "", "{spec: {ports: [{port: 443}]}}"))
                .contains(refusal);

        CLUSTER.post(
                "/apis/" + RBAC + "/clusterroles",
                json(
                        "{metadata: {name: ip}, rules: [{apiGroups: [''], resources:"
                                + " [services/externalips], resourceNames: [192.0.2.2], verbs:"
                                + " [create]}]}"));
        CLUSTER.post(
                "/apis/" + RBAC + "/clusterrolebindings",
                json(
                        "{metadata: {name: ip}, roleRef: {kind: ClusterRole, name: ip}, subjects:"
                                + " [{kind: User, name: tenant}]}"));
        Polling.await(Duration.ofMinutes(1))
                .until(() ->
                        patch(TENANT, "Service", "", "{spec: {externalIPs: [192.0.2.2]}}")
                                .equals(OK));
        assertThat(patch(TENANT, "Service", "", "{spec: {externalIPs: [192.0.2.3]}}"))
                .contains(refusal);
    }

    @Test
    void anAddressOfALoadBalancerNeedsAPermissionForTheWholeCluster() {
        create(
                TENANT,
                "tenant",
                "Service",
                "metadata: {name: o}, spec: {type: LoadBalancer, ports: [{port: 80}]}");
        var status = "{status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}";

        assertThat(patch(TENANT, "Service", "/status", status))
                .contains("permission to update \"services/status\"");
        assertThat(patch(TestServer.ADMIN, "Service", "/status", status)).isEqualTo(OK);
        assertThat(patch(TENANT, "Service", "", "{spec: {ports: [{port: 443}]}}")).isEqualTo(OK);
    }

    private void assertNeedsPermission(String kind, String object, boolean free) {
        var result = create(TENANT, "tenant", kind, object);
        if (free) {
            assertThat(result).isEqualTo(OK);
        } else {
            assertThat(result)
                    .contains("namespace \"shop\"", "permission to create \"" + plural(kind));
            assertThat(create(BOTH, "tenant", kind, object)).isEqualTo(OK);
        }
    }

    private static String ingress(String text) {
        if (text.startsWith("{")) {
            return "metadata: {name: o}, spec: " + text;
        }
        var words = text.split(" ");
        int slash = words[1].indexOf('/');
        return "metadata: {name: o, annotations: {%s}}, spec: {ingressClassName: %s, rules: [{host: '%s', http: {paths: [{path: %s, pathType: Prefix, backend: {service: {name: s, port: {number: 80}}}}]}}]}"
                .formatted(
                        words.length > 2
                                ? "nginx.ingress.kubernetes.io/"
                                        + words[2].replace("=", ": '")
                                        + "'"
                                : "",
                        words[0],
                        words[1].substring(0, slash),
                        words[1].substring(slash));
    }

    private static String attached(String text) {
        var words = text.split(" ");
        return "metadata: {name: o}, spec: "
                + (words[0].equals("ListenerSet")
                        ? "{parentRef: {namespace: default, name: g}, listeners: [{protocol: HTTP, port: %s, hostname: '%s'}]}"
                                .formatted(words[1], words[2])
                        : "{parentRefs: [{namespace: default, name: g, sectionName: %s}], hostnames: [%s], rules: [%s]}"
                                .formatted(
                                        words[1],
                                        words[2].equals("-") ? "" : "'" + words[2] + "'",
                                        words.length > 3
                                                ? words[3].replace(":", ": ")
                                                : "{backendRefs: [{name: s}]}"));
    }

    private String create(User user, String namespace, String kind, String fields) {
        var body = json("{apiVersion: %s, kind: %s, %s}".formatted(apiVersion(kind), kind, fields));
        var result = send(TestServer.call("POST", path(namespace, kind), body).as(user));
        if (result.equals(OK)) {
            created.add(path(namespace, kind) + "/o");
        }
        return result;
    }

    private static String patch(User user, String kind, String subresource, String patch) {
        return send(
                TestServer.call("PATCH", path("tenant", kind) + "/o" + subresource, json(patch))
                        .typed("application/merge-patch+json")
                        .as(user));
    }

    private static String send(TestServer.Call call) {
        try {
            CLUSTER.send(call);
            return OK;
        } catch (ApiException e) {
            assertThat(e).hasMessageContaining("is forbidden");
            return e.getMessage();
        }
    }

    private static String path(String namespace, String kind) {
        return "/%s/%s/namespaces/%s/%s"
                .formatted(
                        kind.equals("Service") ? "api" : "apis",
                        apiVersion(kind),
                        namespace,
                        plural(kind));
    }

    private static String apiVersion(String kind) {
        return switch (kind) {
            case "Service" -> "v1";
            case "Ingress" -> "networking.k8s.io/v1";
            default -> GATEWAY_API;
        };
    }

    private static String plural(String kind) {
        return kind.toLowerCase(Locale.ROOT) + (kind.equals("Ingress") ? "es" : "s");
    }

    private static String json(String yaml) {
        return Yaml.parse(yaml.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
