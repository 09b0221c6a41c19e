package dev.kaptan.exploration.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.pki.CertificateAuthority;
import dev.kaptan.cluster.pki.PemEncoder;
import dev.kaptan.cluster.pki.X509Certificates;
import dev.kaptan.observation.cluster.TestCluster;
import dev.kaptan.observation.manifest.Manifest;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Reads a project in the layout that Kubebuilder scaffolds. */
class OperatorManifestsTest {

    @TempDir private Path config;

    private void write(String file, String text) throws IOException {
        Files.createDirectories(config.resolve(file).getParent());
        Files.writeString(config.resolve(file), text);
    }

    @BeforeEach
    void scaffold() throws IOException {
        write(
                "crd/kustomization.yaml",
                "{resources: [bases/caches.yaml], patches: [{path: patches/webhook.yaml}],"
                        + " configurations: [kustomizeconfig.yaml]}");
        write("crd/kustomizeconfig.yaml", "nameReference: []");
        write(
                "crd/bases/caches.yaml",
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: caches.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {kind: Cache, plural: caches}
                  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
                """);
        write(
                "crd/patches/webhook.yaml",
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: caches.example.com}
                spec:
                  conversion:
                    strategy: Webhook
                    webhook:
                      conversionReviewVersions: [v1]
                      clientConfig: {service: {namespace: system, name: webhook-service, path: /convert}}
                """);
        write("samples/kustomization.yaml", "resources:");
        write(
                "samples/cache.yaml",
                """
                {apiVersion: example.com/v1, kind: Cache, metadata: {name: a}}
                ---
                {apiVersion: v1, kind: Secret, metadata: {name: password}}
                """);
        write(
                "rbac/all.yaml",
                """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: manager-role}
                rules: [{apiGroups: [example.com], resources: [caches], verbs: [list]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: cache-editor-role}
                rules: [{apiGroups: [example.com], resources: [caches], verbs: [delete]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: manager-rolebinding}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: manager-role}
                subjects: [{kind: ServiceAccount, name: controller-manager, namespace: system}]
                """);
        write(
                "webhook/manifests.yaml",
                """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: validating}
                webhooks:
                  - name: vcache.example.com
                    admissionReviewVersions: [v1]
                    sideEffects: None
                    clientConfig: {service: {namespace: system, name: webhook-service, path: /validate}}
                    rules: [{apiGroups: [example.com], apiVersions: [v1], resources: [caches], operations: [CREATE]}]
                """);
    }

    private OperatorManifests read(String crds, String... deployment) throws IOException {
        return OperatorManifests.of(
                new OperatorManifests.Sources(
                        files(crds),
                        List.of(),
                        files("samples"),
                        List.of(),
                        files("rbac"),
                        files("webhook"),
                        files(deployment),
                        null));
    }

    private List<Manifest> files(String... names) throws IOException {
        return ManifestFiles.read(Stream.of(names).map(config::resolve).toList());
    }

    @Test
    void customResourcesAreSamplesAndOnlyBoundRolesAreTheOperators() throws IOException {
        var manifests = read("crd");

        assertThat(manifests.samples())
                .map(each -> each.namespace() + "/" + each.name())
                .containsExactly("explore/a");
        assertThat(manifests.setup()).map(Manifest::kind).containsExactly("Secret");
        assertThat(manifests.roles().user().name())
                .isEqualTo("system:serviceaccount:explore:controller-manager");
        assertThat(manifests.roles().rules()).flatMap(PolicyRule::verbs).containsExactly("list");
    }

    @Test
    void theAccountsOfItsPodsExistWithTheirBindings() throws IOException {
        write(
                "rbac/worker.yaml",
                """
                {apiVersion: v1, kind: ServiceAccount, metadata: {name: worker, namespace: system}}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: worker}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cache-editor-role}
                subjects: [{kind: ServiceAccount, name: worker, namespace: system}]
                """);

        var manifests = read("crd");

        assertThat(manifests.setup())
                .map(each -> each.namespace() + "/" + each.name())
                .contains("explore/worker");
        assertThat(manifests.roles().objects())
                .filteredOn(each -> each.name().equals("worker"))
                .singleElement()
                .extracting(each -> each.object().at("/subjects/0/namespace").asString())
                .isEqualTo("explore");
        assertThat(manifests.roles().rules()).flatMap(PolicyRule::verbs).containsExactly("list");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    patches: [{path: env.yaml}]                                                                                     | /0/spec/template/spec/containers/0/env/1/name | OWN
                    patchesStrategicMerge: [env.yaml]                                                                               | /0/spec/template/spec/containers/0/env/0/name | ADDED
                    patches: [{target: {kind: Deployment}, patch: '[{op: add, path: /spec/replicas, value: 2}]'}]                   | /0/spec/replicas                              | 2
                    patches: [{target: {name: other}, patch: '[{op: add, path: /spec/replicas, value: 2}]'}]                        | /0/spec/replicas                              | ``
                    patches: [{patch: '{$patch: delete, kind: Deployment, metadata: {name: manager}}'}]                             | /0/kind                                       | ``
                    configMapGenerator: [{name: settings, literals: [level=a=b]}]                                                   | /1/data/level                                 | a=b
                    patches: [{target: {group: batch}, patch: '[{op: add, path: /spec/replicas, value: 2}]'}]                       | /0/spec/replicas                              | ``
                    configMapGenerator: [{name: a, literals: ['x="1"']}, {name: a, behavior: merge, literals: [y=2]}]               | /1/data/x                                     | 1
                    configMapGenerator: [{name: settings, files: [copy=level.txt]}]                                                 | /1/data/copy                                  | debug
                    """)
    void aKustomizationPatchesAndGenerates(String field, String pointer, String value)
            throws IOException {
        var deployment =
                "{apiVersion: apps/v1, kind: Deployment, metadata: {name: manager}, spec:"
                        + " {template: {spec: {containers: [{name: a, env: [{name: %s}]}]}}}}";
        write("manager/manager.yaml", deployment.formatted("OWN"));
        write("manager/env.yaml", "# a comment\n---\n" + deployment.formatted("ADDED"));
        write("manager/level.txt", "debug");
        write("manager/kustomization.yaml", "resources: [manager.yaml]\n" + field);

        var objects = Json.object().putArray("all");
        ManifestFiles.read(List.of(config.resolve("manager")))
                .forEach(each -> objects.add(each.object()));

        assertThat(objects.at(pointer).asString("")).isEqualTo(value);
    }

    @Test
    void admissionAndConversionWebhooksPointAtTheOperator() throws IOException {
        var keys = CertificateAuthority.signingKey();
        var authority = PemEncoder.of(X509Certificates.selfSigned("ca", keys, Instant.now()));
        var manifests = read("crd");
        for (var url : List.of("https://127.0.0.1:9443", "https://127.0.0.1:9444")) {
            try (var cluster =
                    new TestCluster(
                            clock -> InMemoryServerSettings.of(clock, 6443, true),
                            KaptanCluster.builder())) {
                new OperatorInstaller(manifests, url, authority).install(cluster);

                assertThat(
                                cluster.store()
                                        .objects()
                                        .flatMap(each -> each.findValuesAsString("url").stream()))
                        .containsExactlyInAnyOrder(url + "/convert", url + "/validate");
            }
        }
    }

    @Test
    void aMistakeNamesTheOptionOrTheFile() throws IOException {
        assertThatThrownBy(() -> read("rbac")).hasMessage("--crds has no CustomResourceDefinition");

        write(
                "samples/other.yaml",
                "{apiVersion: example.com/v1, kind: Queue, metadata: {name: b}}");
        assertThatThrownBy(() -> read("crd"))
                .hasMessageContainingAll("other.yaml", "Queue", "--crds");
    }

    @ParameterizedTest
    @CsvSource({
        "POD_NAMESPACE, own, own",
        "WATCH_NAMESPACE, own, shop",
        "POD_NAMESPACE, system, shop"
    })
    void theOperatorStaysInItsNamespaceUnlessItWatchesOnlyThat(
            String variable, String own, String namespace) throws IOException {
        write(
                "samples/cache.yaml",
                "{apiVersion: example.com/v1, kind: Cache, metadata: {name: a, namespace: shop}}");
        write(
                "manager.yaml",
                """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: controller-manager, namespace: %s}
                spec:
                  template:
                    spec:
                      volumes: [{name: b, secret: {secretName: certificate}}]
                      containers:
                        - {name: kube-rbac-proxy, args: [--upstream]}
                        - name: manager
                          command: [/manager, --v=2]
                          args: [--leader-elect]
                          volumeMounts: [{name: b, mountPath: /certs}]
                          env: [{name: %s, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]
                """
                        .formatted(own, variable));

        var manifests = read("crd", "manager.yaml");

        assertThat(manifests.roles().user().name())
                .isEqualTo("system:serviceaccount:" + namespace + ":controller-manager");
        assertThat(manifests.deployment().arguments()).containsExactly("--v=2", "--leader-elect");
        assertThat(manifests.setup()).map(Manifest::name).containsExactly("certificate");
    }
}
