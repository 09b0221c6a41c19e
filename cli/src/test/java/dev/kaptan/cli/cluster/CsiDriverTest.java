package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.csi.api.Csi.NodeExpandVolumeRequest;
import dev.kaptan.csi.api.Csi.NodeStageVolumeRequest;
import dev.kaptan.csi.driver.FakeCsiDriver;
import dev.kaptan.csi.driver.FakeCsiNodeService;
import dev.kaptan.runtime.memory.ContainerScript;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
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

/** Tests a CSI driver end to end. The test acts as the driver's sidecars. */
@Tag("nightly")
class CsiDriverTest {
    private static final String NAME = "directory.example";

    @TempDir static Path directory;
    private static InProcessCluster cluster;
    private static KubernetesClient client;
    private static FakeCsiNodeService volumes;
    private static FakeCsiDriver driver;

    @BeforeAll
    static void start() throws Exception {
        cluster = InProcessCluster.scripted(directory, ContainerScript.runningForever());
        client = cluster.client();
        var kubelet = directory.resolve("nodes/node-1/kubelet");
        volumes = new FakeCsiNodeService("id-1", kubelet, directory.resolve("disks"), false);
        driver = new FakeCsiDriver(NAME, kubelet, volumes.limitedTo(1)).start();
        assertThat(driver.awaitRegistrationStatus().getPluginRegistered()).isTrue();
        apply(
                """
                apiVersion: storage.k8s.io/v1
                kind: CSIDriver
                metadata: {name: directory.example}
                spec: {podInfoOnMount: true}
                ---
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: disks}
                provisioner: directory.example
                volumeBindingMode: WaitForFirstConsumer
                allowVolumeExpansion: true
                """);
    }

    @AfterAll
    static void stop() throws Exception {
        driver.close();
        cluster.close();
    }

    private static void apply(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).create();
    }

    private static void claim(String name) {
        apply(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: NAME, namespace: default}
                spec:
                  storageClassName: disks
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                """
                        .replace("NAME", name));
    }

    private static void pod(String name, String claim) {
        apply(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: NAME, namespace: default}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers:
                    - name: c
                      image: busybox:1.36
                      volumeMounts: [{name: data, mountPath: /data}]
                  volumes:
                    - {name: data, persistentVolumeClaim: {claimName: CLAIM}}
                """
                        .replace("NAME", name)
                        .replace("CLAIM", claim));
    }

    private static PersistentVolumeClaim found(String claim) {
        return client.persistentVolumeClaims().inNamespace("default").withName(claim).get();
    }

    private static Pod found(String pod, String phase) {
        return await(
                pod + " is " + phase,
                () -> client.pods().inNamespace("default").withName(pod).get(),
                seen -> seen != null && phase.equals(seen.getStatus().getPhase()));
    }

    private static List<String> events(String object) {
        return client.v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getName().equals(object))
                .map(Event::getReason)
                .toList();
    }

    /** Acts as external-provisioner, which waits for these two annotations. */
    private static void provision(String name) {
        var claim =
                await(
                        "the scheduler has chosen a node",
                        () -> found(name),
                        seen ->
                                seen.getMetadata()
                                        .getAnnotations()
                                        .containsKey("volume.kubernetes.io/selected-node"));
        await(
                "the driver is called",
                () -> found(name).getMetadata().getAnnotations(),
                all -> NAME.equals(all.get("volume.kubernetes.io/storage-provisioner")));
        apply(
                """
                apiVersion: v1
                kind: PersistentVolume
                metadata:
                  name: pv-NAME
                  annotations: {pv.kubernetes.io/provisioned-by: directory.example}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  storageClassName: disks
                  persistentVolumeReclaimPolicy: Delete
                  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: default, name: NAME, uid: UID}
                  csi: {driver: directory.example, volumeHandle: h-NAME}
                """
                        .replace("NAME", name)
                        .replace("UID", claim.getMetadata().getUid()));
    }

    private static VolumeAttachment attachment(String volume) {
        return client.storage().v1().volumeAttachments().list().getItems().stream()
                .filter(each -> volume.equals(each.getSpec().getSource().getPersistentVolumeName()))
                .findFirst()
                .orElse(null);
    }

    /** Acts as external-attacher. */
    private static void attach(String volume) {
        var desired = await("it is to be attached", () -> attachment(volume), Objects::nonNull);
        assertThat(desired.getSpec().getAttacher()).isEqualTo(NAME);
        var done =
                client.resource(
                                new VolumeAttachmentBuilder(desired)
                                        .withNewStatus()
                                        .withAttached(true)
                                        .addToAttachmentMetadata("device", "sdx")
                                        .endStatus()
                                        .build())
                        .updateStatus();
    }

    private static void delete(String pod) {
        client.pods().inNamespace("default").withName(pod).delete();
        await(
                pod + " is gone",
                () -> client.pods().inNamespace("default").withName(pod).get(),
                Objects::isNull);
    }

    @Test
    void aDriverProvisionsAVolumeThatOutlivesItsPods() throws Exception {
        claim("c");
        pod("first", "c");
        provision("c");
        await(
                "its user hears of the driver",
                () -> events("c"),
                all -> all.contains("ExternalProvisioning"));
        attach("pv-c");
        found("first", "Running");
        await(
                "its user hears of it",
                () -> events("first"),
                all -> all.contains("SuccessfulAttachVolume"));
        assertThat(volumes.requests(NodeStageVolumeRequest.class).getFirst().getPublishContextMap())
                .containsEntry("device", "sdx");
        Files.writeString(volumes.directory("h-c").resolve("f"), "kept");

        claim("more");
        pod("second", "more");
        await(
                "a node with one volume has no room",
                () -> client.pods().inNamespace("default").withName("second").get(),
                pod ->
                        pod.getStatus().getConditions().stream()
                                .anyMatch(each ->
                                        String.valueOf(each.getMessage())
                                                .contains("exceed max volume count")));
        delete("second");

        delete("first");
        assertThat(volumes.staged()).as("when the Pod's object goes").isEmpty();
        await("it is detached", () -> attachment("pv-c"), Objects::isNull);

        expand("c");
        pod("third", "c");
        attach("pv-c");
        found("third", "Running");
        assertThat(volumes.requests(NodeExpandVolumeRequest.class)).hasSize(1);
        assertThat(found("c").getStatus().getCapacity())
                .containsEntry("storage", new Quantity("2Gi"));
        assertThat(volumes.directory("h-c").resolve("f")).hasContent("kept");
        delete("third");
    }

    /** Requests more storage and acts as external-resizer. */
    private static void expand(String name) {
        client.persistentVolumeClaims()
                .inNamespace("default")
                .withName(name)
                .unlock()
                .edit(claim ->
                        new PersistentVolumeClaimBuilder(claim)
                                .editSpec()
                                .editResources()
                                .addToRequests("storage", new Quantity("2Gi"))
                                .endResources()
                                .endSpec()
                                .build());
        await(
                "others are to expand it",
                () -> events(name),
                all -> all.contains("ExternalExpanding"));
        client.persistentVolumes()
                .withName("pv-" + name)
                .unlock()
                .edit(volume -> {
                    volume.getSpec().setCapacity(java.util.Map.of("storage", new Quantity("2Gi")));
                    return volume;
                });
        var pending =
                client.resource(
                                new PersistentVolumeClaimBuilder(found(name))
                                        .editStatus()
                                        .addNewCondition()
                                        .withType("FileSystemResizePending")
                                        .withStatus("True")
                                        .endCondition()
                                        .endStatus()
                                        .build())
                        .unlock()
                        .patchStatus();
        assertThat(pending.getStatus().getCapacity())
                .as("the file system has not grown yet")
                .containsEntry("storage", new Quantity("1Gi"));
    }
}
