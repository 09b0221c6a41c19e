package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.helpers.PemBlock;
import dev.kaptan.runtime.memory.ContainerScript;

import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.certificates.v1.PodCertificateRequest;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigration;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigrationBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import java.util.Objects;

/** Tests features of Kubernetes 1.35 to 1.37 end to end, with each component's own permissions. */
@Tag("nightly")
class RecentFeaturesTest {

    @TempDir static Path directory;

    private static InProcessCluster cluster;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.scripted(directory, ContainerScript.runningForever());
        client = cluster.client();
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static void create(String yaml) {
        client.resourceList(yaml).inNamespace("default").create();
    }

    private static Pod pod(String name) {
        return client.pods().inNamespace("default").withName(name).get();
    }

    private static Pod running(String name) {
        return await(
                name + " runs",
                () -> pod(name),
                pod -> "Running".equals(pod.getStatus().getPhase()));
    }

    /** Waits until the agent has written a file or directory of a Pod. */
    private static Path file(Pod pod, String name) {
        Path own =
                await(
                        "the Pod's directory",
                        () -> find(directory, pod.getMetadata().getUid()),
                        Objects::nonNull);
        return await(name, () -> find(own, name), Objects::nonNull);
    }

    private static Path find(Path below, String name) {
        try (var files = Files.walk(below)) {
            return files.filter(file -> file.endsWith(name)).findFirst().orElse(null);
        } catch (IOException | UncheckedIOException changedMeanwhile) {
            return null;
        }
    }

    @Test
    void aPodStartsWithItsTrustBundleOnceItsCertificateIsIssued() throws Exception {
        create(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: mtls}
                spec:
                  containers: [{name: c, image: busybox, volumeMounts: [{name: tls, mountPath: /tls}]}]
                  volumes:
                  - name: tls
                    projected:
                      sources:
                      - clusterTrustBundle:
                          {signerName: kubernetes.io/kube-apiserver-serving, labelSelector: {}, path: roots.pem}
                      - podCertificate:
                          {signerName: example.com/mesh, keyType: ECDSAP256, credentialBundlePath: own.pem}
                """);
        var requests = client.resources(PodCertificateRequest.class).inNamespace("default");
        var request =
                await("a request", () -> requests.list().getItems(), all -> !all.isEmpty())
                        .getFirst();
        assertThat(pod("mtls").getStatus().getPhase()).isEqualTo("Pending");

        String certificate = issue(request);

        Pod pod = running("mtls");
        assertThat(file(pod, "own.pem"))
                .content()
                .startsWith("-----BEGIN PRIVATE KEY-----")
                .endsWith(certificate);
        assertThat(PemBlock.parseAll(Files.readString(file(pod, "roots.pem"))))
                .isNotEmpty()
                .isEqualTo(PemBlock.parseAll(Files.readString(file(pod, "ca.crt"))));
    }

    private static String issue(PodCertificateRequest request) throws Exception {
        var key =
                new PKCS10CertificationRequest(
                                Base64.getDecoder()
                                        .decode(request.getSpec().getStubPKCS10Request()))
                        .getSubjectPublicKeyInfo();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant end = now.plus(Duration.ofHours(2));
        var name = new X500Name("CN=mesh");
        var signer =
                new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate());
        var certificate =
                new X509v3CertificateBuilder(
                                name, BigInteger.ONE, Date.from(now), Date.from(end), name, key)
                        .build(signer);
        String pem = PemBlock.of(PemBlock.CERTIFICATE, certificate.getEncoded()).text();
        client.resource(
                        request.edit()
                                .withNewStatus()
                                .withCertificateChain(pem)
                                .withNotBefore(now.toString())
                                .withNotAfter(end.toString())
                                .withBeginRefreshAt(now.plus(Duration.ofHours(1)).toString())
                                .withConditions(
                                        new ConditionBuilder()
                                                .withType("Issued")
                                                .withStatus("True")
                                                .withReason("Signed")
                                                .withLastTransitionTime(now.toString())
                                                .build())
                                .endStatus()
                                .build())
                .updateStatus();
        return pem;
    }

    @Test
    void aContainerWaitsForItsEnvFileAndHasTheOverriddenHostname() throws Exception {
        create(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: configured}
                spec:
                  hostnameOverride: db.example.com
                  subdomain: ignored
                  containers:
                  - name: c
                    image: busybox
                    env: [{name: DIR, valueFrom: {fileKeyRef: {volumeName: scratch, path: env, key: NAME}}}]
                    volumeMounts: [{name: scratch, mountPath: /data, subPathExpr: $(DIR)}]
                    restartPolicy: Never
                    restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [42]}}]
                  volumes: [{name: scratch, emptyDir: {}}]
                """);
        Pod pod =
                await("the missing key", () -> pod("configured"), RecentFeaturesTest::lacksEnvKey);

        Files.writeString(
                file(pod, "kubernetes.io~empty-dir/scratch").resolve("env"), "NAME='from-file'\n");

        assertThat(file(running("configured"), "from-file")).isDirectory();
        assertThat(file(pod, "etc-hosts"))
                .content()
                .contains("\tdb.example.com\n")
                .doesNotContain("ignored");
        client.pods().inNamespace("default").withName("configured").delete();
        await(
                "the subPath is unmounted",
                () -> find(directory, pod.getMetadata().getUid()),
                Objects::isNull);
    }

    @Test
    void aPodGetsADeviceAsAnExtendedResourceAndIsEvictedByItsTaint() {
        create(
                """
                apiVersion: resource.k8s.io/v1
                kind: DeviceClass
                metadata: {name: gpus}
                spec: {extendedResourceName: example.com/gpu}
                ---
                apiVersion: resource.k8s.io/v1
                kind: ResourceSlice
                metadata: {name: gpus}
                spec:
                  driver: gpu.example.com
                  allNodes: true
                  pool: {name: all, generation: 1, resourceSliceCount: 1}
                  devices: [{name: gpu-0}]
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: training}
                spec: {containers: [{name: c, image: busybox, resources: {limits: {example.com/gpu: 1}}}]}
                """);
        await("a node", () -> pod("training").getSpec().getNodeName(), Objects::nonNull);

        create(
                """
                apiVersion: resource.k8s.io/v1
                kind: DeviceTaintRule
                metadata: {name: all}
                spec: {deviceSelector: {}, taint: {key: broken, effect: NoExecute}}
                """);

        await("the eviction", () -> pod("training"), Objects::isNull);
        await(
                "its report",
                () ->
                        client.resources(DeviceTaintRule.class)
                                .withName("all")
                                .get()
                                .getStatus()
                                .getConditions(),
                all -> all.stream().anyMatch(each -> each.getReason().equals("Completed")));
    }

    private static boolean lacksEnvKey(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .map(status -> status.getState().getWaiting())
                .anyMatch(waiting ->
                        waiting != null
                                && "environment variable key \"NAME\" not found in file \"env\""
                                        .equals(waiting.getMessage()));
    }

    private static StorageVersionMigration migration(String plural) {
        return client.resource(
                        new StorageVersionMigrationBuilder()
                                .withNewMetadata()
                                .withGenerateName("m")
                                .endMetadata()
                                .withNewSpec()
                                .withNewResource("example.com", plural)
                                .endSpec()
                                .build())
                .create();
    }

    private static String outcome(StorageVersionMigration migration) {
        var status =
                await(
                        "the migration's end",
                        () -> client.resource(migration).get().getStatus(),
                        each -> each.getConditions().size() == 2);
        return status.getConditions().getLast().getType();
    }

    @Test
    void aMigrationRewritesTheObjectsOfAnEarlierStorageVersionOnce() {
        String crd =
                """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: things.example.com}
                spec:
                  group: example.com
                  scope: Cluster
                  names: {kind: Thing, plural: things}
                  versions:
                  - {name: v1, served: true, storage: %s, schema: {openAPIV3Schema: {type: object}}}
                  - {name: v2, served: %2$s, storage: %2$s, schema: {openAPIV3Schema: {type: object}}}
                """;
        var early = migration("things");
        await(
                "the start",
                () -> client.resource(early).get().getStatus(),
                each -> !each.getConditions().isEmpty());
        var definition = client.resource(client.resource(crd.formatted(true, false)).create());
        assertThat(outcome(early))
                .as("a migration that was applied before its CRD")
                .isEqualTo("Succeeded");
        var thing = client.resource("apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: t}");
        String created = await("a thing", () -> version(thing.create()), Objects::nonNull);
        client.resource(crd.formatted(false, true)).update();
        await("the new version", () -> client.raw("/apis/example.com/v2/things"), Objects::nonNull);

        assertThat(outcome(migration("things"))).isEqualTo("Succeeded");
        String migrated = version(thing.get());
        assertThat(outcome(migration("things"))).isEqualTo("Succeeded");

        assertThat(migrated).isNotEqualTo(created).isEqualTo(version(thing.get()));
        assertThat(((CustomResourceDefinition) definition.get()).getStatus().getStoredVersions())
                .containsExactly("v2");
    }

    @Test
    void aMigrationOfAnUnknownResourceFailsAfterAMinute() {
        var migration = migration("unknowns");
        var status =
                await(
                        "the migration's end",
                        () -> client.resource(migration).get().getStatus(),
                        each -> each.getConditions().size() == 2);

        var failure = status.getConditions().getLast();
        assertThat(failure.getType()).isEqualTo("Failed");
        assertThat(Instant.parse(failure.getLastTransitionTime()))
                .isAfterOrEqualTo(
                        Instant.parse(migration.getMetadata().getCreationTimestamp())
                                .plusSeconds(60));
    }

    private static String version(HasMetadata object) {
        return object.getMetadata().getResourceVersion();
    }
}
