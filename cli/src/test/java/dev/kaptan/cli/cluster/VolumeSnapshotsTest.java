package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.runtime.memory.ContainerScript;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Tests VolumeSnapshots and PersistentVolumeClaim clones end to end. */
@Tag("nightly")
class VolumeSnapshotsTest {
    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: NAME, namespace: default}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: SIZE}}
              SOURCE
            """;

    private static final String POD =
            """
            apiVersion: v1
            kind: Pod
            metadata: {name: NAME, namespace: default}
            spec:
              terminationGracePeriodSeconds: 0
              containers:
                - name: c
                  image: busybox:1.36
                  volumeMounts: [{name: data, mountPath: /data}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]
            """;

    private static final String SNAPSHOT =
            """
            apiVersion: snapshot.storage.k8s.io/v1
            kind: VolumeSnapshot
            metadata: {name: NAME, namespace: NAMESPACE}
            spec: {source: {SOURCE}}
            """;

    @TempDir static Path directory;
    private static InProcessCluster cluster;
    private static KubernetesClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.scripted(directory, ContainerScript.runningForever());
        client = cluster.client();
        await(
                "the class of snapshots",
                () ->
                        client.apiextensions()
                                                .v1()
                                                .customResourceDefinitions()
                                                .withName(
                                                        "volumesnapshotclasses.snapshot.storage.k8s.io")
                                                .get()
                                        == null
                                ? null
                                : found("VolumeSnapshotClass", null, "standard"),
                Objects::nonNull);
    }

    @AfterAll
    static void stop() throws Exception {
        cluster.close();
    }

    private static void apply(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).create();
    }

    private static void claim(String name, String size, String source) {
        apply(CLAIM.replace("NAME", name).replace("SIZE", size).replace("SOURCE", source));
    }

    private static void snapshot(String name, String namespace, String source) {
        apply(
                SNAPSHOT.replace("NAMESPACE", namespace)
                        .replace("NAME", name)
                        .replace("SOURCE", source));
    }

    private static GenericKubernetesResource found(String kind, String namespace, String name) {
        var all = client.genericKubernetesResources("snapshot.storage.k8s.io/v1", kind);
        return namespace == null
                ? all.withName(name).get()
                : all.inNamespace(namespace).withName(name).get();
    }

    private static GenericKubernetesResource ready(String name) {
        return await(
                name + " is ready",
                () -> found("VolumeSnapshot", "default", name),
                each -> Boolean.TRUE.equals(each.get("status", "readyToUse")));
    }

    /** Starts a Pod with the claim, and returns the volume's data directory. */
    private static Path mountInPod(String claim) {
        apply(POD.replace("NAME", claim));
        await(
                claim + " runs",
                () -> client.pods().inNamespace("default").withName(claim).get(),
                pod -> "Running".equals(pod.getStatus().getPhase()));
        var bound = client.persistentVolumeClaims().inNamespace("default").withName(claim).get();
        var volume = client.persistentVolumes().withName(bound.getSpec().getVolumeName()).get();
        return Path.of(volume.getSpec().getLocal().getPath());
    }

    private static List<String> events(String object) {
        return client.v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getName().equals(object))
                .map(Event::getMessage)
                .toList();
    }

    @Test
    void aSnapshotPopulatesANewClaimAfterTheSourceIsDeleted() throws Exception {
        claim("rows", "2Gi", "");
        var place = mountInPod("rows");
        Files.writeString(place.resolve("f"), "then");
        snapshot("nightly", "default", "persistentVolumeClaimName: rows");
        var taken = ready("nightly");
        assertThat(taken.<String>get("status", "restoreSize")).isEqualTo("2Gi");
        Files.writeString(place.resolve("f"), "now");

        var snapshot =
                "dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name:"
                        + " nightly}";
        claim("small", "1Gi", snapshot);
        await(
                "a claim that is too small is told so",
                () -> events("small"),
                all ->
                        all.stream()
                                .anyMatch(each ->
                                        each.endsWith(
                                                "requested volume size 1073741824 is less than the"
                                                        + " size 2147483648 for the source snapshot"
                                                        + " nightly")));
        client.persistentVolumeClaims().inNamespace("default").withName("small").delete();
        client.pods().inNamespace("default").withName("rows").withGracePeriod(0).delete();
        client.persistentVolumeClaims().inNamespace("default").withName("rows").delete();
        await("the old data is gone", () -> Files.exists(place), there -> !there);
        cluster.scripted().restartAgent();

        claim("restored", "2Gi", snapshot);
        assertThat(mountInPod("restored").resolve("f")).hasContent("then");
        String content = taken.get("status", "boundVolumeSnapshotContentName");
        client.genericKubernetesResources("snapshot.storage.k8s.io/v1", "VolumeSnapshot")
                .inNamespace("default")
                .withName("nightly")
                .delete();
        await("it is gone", () -> found("VolumeSnapshot", "default", "nightly"), Objects::isNull);
        assertThat(found("VolumeSnapshotContent", null, content)).isNull();
        try (var left = Files.walk(place.resolveSibling("../snapshots").normalize())) {
            assertThat(left.map(each -> each.getFileName().toString()))
                    .isSubsetOf("snapshots", ".unfinished", ".scratch");
        }
    }

    @Test
    void clonesAClaim() throws Exception {
        claim("original", "1Gi", "");
        Files.writeString(mountInPod("original").resolve("f"), "same");
        claim("copy", "1Gi", "dataSource: {kind: PersistentVolumeClaim, name: original}");
        assertThat(mountInPod("copy").resolve("f")).hasContent("same");
    }

    @Test
    void aSnapshotInAnotherNamespaceIsNotAccessible() throws Exception {
        claim("theirs", "1Gi", "");
        var place = mountInPod("theirs");
        snapshot("theirs", "default", "persistentVolumeClaimName: theirs");
        String content = ready("theirs").get("status", "boundVolumeSnapshotContentName");
        assertThat(place).exists();
        snapshot("stolen", "kube-public", "volumeSnapshotContentName: " + content);
        var rejected =
                await(
                        "the snapshot is refused",
                        () -> found("VolumeSnapshot", "kube-public", "stolen"),
                        each -> each.get("status", "error", "message") != null);
        assertThat(rejected.<Boolean>get("status", "readyToUse")).isFalse();
        claim(
                "reaching",
                "1Gi",
                "dataSourceRef: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: x,"
                        + " namespace: kube-public}");
        assertThat(
                        cluster.client()
                                .persistentVolumeClaims()
                                .inNamespace("default")
                                .withName("reaching")
                                .require()
                                .getSpec()
                                .getDataSourceRef())
                .as("dropped, as upstream does without its alpha feature gate")
                .isNull();
        assertThatThrownBy(() ->
                        snapshot(
                                "two",
                                "default",
                                "persistentVolumeClaimName: a, volumeSnapshotContentName: b"))
                .hasMessageContaining("oneOf");
    }
}
