package dev.kaptan.api.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.helpers.net.AddressClaims;
import dev.kaptan.testing.Polling;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tools.jackson.databind.JsonNode;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Verifies that the server records when an update adds a contested address, and nothing else. */
class AddressClaimTest {

    private static final String INGRESSES = "/apis/networking.k8s.io/v1/namespaces/%s/ingresses";
    private static final TestServer CLUSTER = new TestServer();

    @BeforeAll
    static void installGatewayApi() {
        for (var kind : List.of("ListenerSet", "TLSRoute")) {
            var plural = kind.toLowerCase(Locale.ROOT) + "s";
            CLUSTER.post(
                    TestCrds.PATH,
                    """
                    {"metadata": {"name": "%1$s.gateway.networking.k8s.io", "annotations": {"api-approved.kubernetes.io": "unapproved"}},
                     "spec": {"group": "gateway.networking.k8s.io", "scope": "Namespaced", "names": {"plural": "%1$s", "kind": "%2$s"},
                      "versions": [{"name": "v1", "served": true, "storage": true,
                       "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}}}]}}
                    """
                            .formatted(plural, kind));
            Polling.await(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() ->
                            CLUSTER.get("/apis/gateway.networking.k8s.io/v1/" + plural) != null);
        }
    }

    @AfterAll
    static void close() {
        CLUSTER.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    networking.k8s.io/v1 | Ingress | {rules: [{host: a}]} | {rules: [{host: b}]} | {rules: [{host: a}, {host: b}]} | host:b
                    networking.k8s.io/v1 | Ingress | {rules: [{host: a}]} | {rules: [{host: b}]} | {tls: [{hosts: [b]}]} | host:b
                    networking.k8s.io/v1 | Ingress | {rules: [{host: a}]} | {rules: [{host: b}]} | {rules: [{host: c}]} |
                    v1 | Service | {ports: [{port: 80}]} | {ports: [{port: 80}], type: LoadBalancer} | {type: LoadBalancer} | port:80/TCP
                    v1 | Service | {ports: [{port: 80}]} | {ports: [{port: 81}], type: LoadBalancer} | {type: LoadBalancer} |
                    v1 | Service | {ports: [{port: 81}], externalIPs: [192.0.2.1]} | {ports: [{port: 80}], externalIPs: [192.0.2.1]} | {ports: [{port: 80}]} | external-port:80/TCP
                    v1 | Service | {ports: [{port: 80}], externalIPs: [192.0.2.2]} | {ports: [{port: 80}], externalIPs: [192.0.2.1]} | {externalIPs: [192.0.2.1]} | external-ip:192.0.2.1
                    gateway.networking.k8s.io/v1 | ListenerSet | {parentRef: {name: g, namespace: n}} | {parentRef: {name: g, namespace: n}} | {listeners: [{port: 443, protocol: HTTPS, hostname: a}]} | listener:443/HTTPS/a
                    gateway.networking.k8s.io/v1 | ListenerSet | {parentRef: {name: g}} | {parentRef: {name: g}} | {parentRef: {namespace: kube-public}} | parent:Gateway/kube-public/g
                    gateway.networking.k8s.io/v1 | TLSRoute | {parentRefs: [{name: g}], hostnames: [a]} | {parentRefs: [{name: g, namespace: default}], hostnames: [b]} | {hostnames: [a, '*.c']} | host:*.c
                    gateway.networking.k8s.io/v1 | TLSRoute | {parentRefs: [{name: g, port: 1}]} | {parentRefs: [{name: g, namespace: default}]} | {parentRefs: [{name: g, sectionName: db}]} | parent:Gateway/default/g/db/0
                    """)
    void aClaimIsYoungerThanTheObjectsThatItCompetesWith(
            String apiVersion, String kind, String older, String rival, String edit, String key) {
        var path =
                (kind.equals("Service") ? "/api/" : "/apis/")
                        + apiVersion
                        + "/namespaces/%s/"
                        + kind.toLowerCase(Locale.ROOT)
                        + (kind.equals("Ingress") ? "es" : "s");
        var object = "{apiVersion: %s, kind: %s, metadata: {name: o}, spec: %s}";
        CLUSTER.post(path.formatted("default"), json(object.formatted(apiVersion, kind, older)));
        var other =
                CLUSTER.post(
                        path.formatted("kube-public"),
                        json(object.formatted(apiVersion, kind, rival)));
        var edited =
                CLUSTER.merge(path.formatted("default") + "/o", json("{spec: %s}".formatted(edit)));
        CLUSTER.delete(path.formatted("default") + "/o");
        CLUSTER.delete(path.formatted("kube-public") + "/o");

        if (key == null) {
            assertThat(edited.path("metadata").has("annotations")).isFalse();
        } else {
            assertThat(claims(edited).added()).containsOnlyKeys(key);
            assertThat(claims(edited).since(key)).isGreaterThan(claims(other).since(key));
        }
    }

    @Test
    void onlyRemovingTheClaimRemovesItsTime() {
        var own = INGRESSES.formatted("default") + "/i";
        CLUSTER.post(
                INGRESSES.formatted("default"),
                json("{metadata: {name: i}, spec: {rules: [{host: x}]}}"));
        CLUSTER.post(
                INGRESSES.formatted("kube-public"),
                json("{metadata: {name: i}, spec: {rules: [{host: z}]}}"));
        var claimed = claims(CLUSTER.merge(own, json("{spec: {rules: [{host: z}]}}")));

        for (var path : List.of(own, own + "/status")) {
            for (var annotations :
                    List.of("null", "{%s: 'host:z=0'}".formatted(AddressClaims.ANNOTATION))) {
                assertThat(
                                claims(
                                        CLUSTER.merge(
                                                path,
                                                json(
                                                        "{metadata: {annotations: %s}}"
                                                                .formatted(annotations)))))
                        .isEqualTo(claimed);
            }
        }
        var withoutHost = json("{spec: {rules: [{host: x}]}}");
        assertThat(claims(CLUSTER.merge(own + "/status", withoutHost))).isEqualTo(claimed);
        assertThat(claimed.added()).containsOnlyKeys("host:z");
        assertThat(CLUSTER.merge(own, withoutHost).path("metadata").has("annotations")).isFalse();
    }

    private static AddressClaims claims(JsonNode object) {
        return AddressClaims.of(
                Json.text(object, "metadata", "creationTimestamp"),
                Json.text(object, "metadata", "annotations", AddressClaims.ANNOTATION));
    }

    private static String json(String yaml) {
        return Yaml.parse(yaml.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
