package dev.kaptan.exploration.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.observation.manifest.Manifest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/** Reads what {@code kustomize build config/default} prints. */
class OperatorReleaseTest {
    private static final String RELEASE =
            """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: {name: caches.example.com}
            spec:
              group: example.com
              scope: Namespaced
              names: {kind: Cache}
              conversion: {strategy: Webhook, webhook: {}}
              versions: [{name: v1, storage: false}, {name: v2, storage: true}]
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cache-console, namespace: caches}
            spec: {template: {metadata: {labels: {app: console}}, spec: {containers: [{name: console, image: console}]}}}
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: cache-manager, namespace: caches}
            spec:
              template:
                metadata: {labels: {app: manager}}
                spec:
                  serviceAccountName: manager
                  containers:
                    - {name: manager, image: "IMAGE", ports: [{name: hooks, containerPort: 10250}], readinessProbe: {initialDelaySeconds: 5}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: own, namespace: caches}, spec: {selector: {app: manager}, ports: [{port: 8080}, {port: 443, targetPort: hooks}]}}
            ---
            {apiVersion: v1, kind: Service, metadata: {name: other, namespace: caches}, spec: {selector: {app: console}, ports: [{port: 443}]}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: shared, namespace: kube-public}}
            ---
            {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1}
            ---
            {apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: hooks, namespace: caches}}
            ---
            {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.stats.example.com}}
            ---
            {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: manager}}
            """;

    private static final String WEBHOOKS =
            """
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingWebhookConfiguration
            metadata: {name: caches}
            webhooks:
              - {name: console.example.com, clientConfig: {service: {name: other}}}
              - {name: cache.example.com, clientConfig: {service: {name: own}}}
            """;

    private static OperatorRelease release(String text, String... samples) {
        return new OperatorRelease(
                ManifestFiles.parse("install.yaml", text),
                new OperatorManifests.Sources(
                        List.of(),
                        List.of(),
                        ManifestFiles.parse("samples.yaml", String.join("\n---\n", samples)),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        null));
    }

    private static OperatorManifests manifests(String release, String... samples) {
        return OperatorManifests.of(release(release, samples).sources());
    }

    private static String sample(String version, String metadata) {
        return "{apiVersion: example.com/%s, kind: Cache, metadata: {%s}}"
                .formatted(version, metadata);
    }

    @Test
    void eachObjectGetsItsRoleAndKeepsItsNamespace() {
        var sample = sample("v2", "name: a");
        var manifests = manifests(RELEASE + WEBHOOKS + "---\n" + sample, sample);

        assertThat(manifests.deployment().manifest().name()).isEqualTo("cache-manager");
        assertThat(manifests.roles().user().name())
                .isEqualTo("system:serviceaccount:caches:manager");
        assertThat(manifests.setup())
                .map(each -> each.namespace() + "/" + each.name())
                .containsExactlyInAnyOrder(
                        "caches/cache-console",
                        "caches/own",
                        "caches/other",
                        "kube-public/shared",
                        "/high");
        assertThat(manifests.webhooks().getFirst().object().findValuesAsString("name"))
                .contains("cache.example.com")
                .doesNotContain("console.example.com");
    }

    @Test
    void whatNoClusterGetsIsListed() {
        assertThat(release(RELEASE + WEBHOOKS).leftOut())
                .containsExactly("Certificate", "APIService", "the webhook console.example.com");
    }

    @Test
    void aSampleOfAnotherProjectIsLeftOutUnlessItIsTheOnlyOne() {
        var foreign = "{apiVersion: other.example/v1, kind: Route, metadata: {name: r}}";

        assertThat(release(RELEASE, sample("v2", "name: a"), foreign).leftOut()).contains("Route");
        assertThat(manifests(RELEASE, sample("v2", "name: a"), foreign).samples()).hasSize(1);
        assertThatThrownBy(() -> manifests(RELEASE, foreign))
                .hasMessageContaining("no matches for kind");
        assertThatThrownBy(() ->
                        manifests(
                                RELEASE,
                                sample("v2", "name: a"),
                                sample("v2", "name: b").replace("Cache", "Cahce")))
                .hasMessageContaining("no matches for kind");
    }

    @Test
    void theServiceOfTheWebhooksGivesTheirPort() {
        assertThat(release(RELEASE + WEBHOOKS).webhookPort()).hasValue(10250);
        assertThat(release(RELEASE).webhookPort()).isEmpty();
    }

    @Test
    void theWebhookServerIsNeededOnlyForAdmissionOrAnotherVersionThanTheStoredOne() {
        assertThat(manifests(RELEASE, sample("v2", "name: a")).needsWebhooks()).isFalse();
        assertThat(manifests(RELEASE, sample("v1", "name: a")).needsWebhooks()).isTrue();
        assertThat(manifests(RELEASE + WEBHOOKS, sample("v2", "name: a")).needsWebhooks()).isTrue();
    }

    @Test
    void aSampleWithoutANamespaceJoinsThoseInTheDefaultOne() {
        assertThat(
                        manifests(
                                        RELEASE,
                                        sample("v2", "name: a"),
                                        sample("v2", "name: b, namespace: default"))
                                .samples())
                .map(Manifest::namespace)
                .containsExactly("default", "default");
        assertThat(manifests(RELEASE, sample("v2", "name: a")).samples())
                .map(Manifest::namespace)
                .containsExactly("caches");
    }

    @ParameterizedTest
    @CsvSource({
        "'${IMG}', operator",
        "REPLACE_IMAGE, operator",
        "ko://example.com/cmd, operator",
        "cache:1.2-RC, cache:1.2-RC"
    })
    void theOperatorsPodCanBecomeReadyAtOnce(String image, String used) {
        var pod =
                manifests(RELEASE.replace("IMAGE", image), sample("v2", "name: a"))
                        .deployment()
                        .objects("caches", "manager", true)
                        .getFirst()
                        .object();

        assertThat(pod.at("/spec/containers/0/image").asString()).isEqualTo(used);
        assertThat(pod.findValues("readinessProbe")).isEmpty();
    }
}
