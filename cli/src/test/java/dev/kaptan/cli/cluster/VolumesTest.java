package dev.kaptan.cli.cluster;

import static dev.kaptan.cli.cluster.TestCluster.await;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.runtime.memory.ContainerScript;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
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

/** Tests PersistentVolumeClaims end to end, from creation to the deletion of their data. */
@Tag("nightly")
class VolumesTest {
    private static final String CLAIM =
            """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: NAME, namespace: default}
            spec:
              accessModes: [ReadWriteOnce]
              resources: {requests: {storage: 1Gi}}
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
              volumes:
                - name: data
                  VOLUME
            """;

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

    private static void apply(String yaml) {
        client.load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8))).create();
    }

    private static void claim(String name) {
        apply(CLAIM.replace("NAME", name));
    }

    private static void pod(String name, String volume) {
        apply(POD.replace("NAME", name).replace("VOLUME", volume));
    }

    private static String of(String claim) {
        return "persistentVolumeClaim: {claimName: " + claim + "}";
    }

    private static Pod running(String name) {
        return await(
                name + " runs",
                () -> client.pods().inNamespace("default").withName(name).get(),
                pod -> pod != null && "Running".equals(pod.getStatus().getPhase()));
    }

    private static void delete(String pod) {
        client.pods().inNamespace("default").withName(pod).withGracePeriod(0).delete();
        await(
                pod + " is gone",
                () -> client.pods().inNamespace("default").withName(pod).get(),
                Objects::isNull);
    }

    private static PersistentVolumeClaim found(String claim) {
        return client.persistentVolumeClaims().inNamespace("default").withName(claim).get();
    }

    private static PersistentVolume volumeOf(String claim) {
        return client.persistentVolumes().withName(found(claim).getSpec().getVolumeName()).get();
    }

    private static List<String> events(String object) {
        return client.v1().events().inNamespace("default").list().getItems().stream()
                .filter(event -> event.getInvolvedObject().getName().equals(object))
                .map(Event::getReason)
                .toList();
    }

    @Test
    void aClaimKeepsItsDataAcrossPodAndAgentRestartsUntilDeleted() throws Exception {
        claim("kept");
        await("the claim waits", () -> events("kept"), all -> all.contains("WaitForFirstConsumer"));
        assertThat(found("kept").getSpec().getStorageClassName()).isEqualTo("standard");
        pod("first", of("kept"));
        running("first");
        var volume = volumeOf("kept");
        var place = Path.of(volume.getSpec().getLocal().getPath());
        Files.writeString(place.resolve("f"), "kept");
        assertThat(found("kept").getStatus().getPhase()).isEqualTo("Bound");
        await(
                "its user hears of that",
                () -> events("kept"),
                all -> all.contains("ProvisioningSucceeded"));

        delete("first");
        cluster.scripted().restartAgent();
        pod("second", of("kept"));
        running("second");
        assertThat(volumeOf("kept").getMetadata().getUid())
                .isEqualTo(volume.getMetadata().getUid());
        assertThat(place.resolve("f")).hasContent("kept");

        client.persistentVolumeClaims().inNamespace("default").withName("kept").delete();
        Thread.sleep(500);
        assertThat(found("kept")).as("while a Pod uses it").isNotNull();
        assertThat(place.resolve("f")).hasContent("kept");
        delete("second");
        await("the claim is gone", () -> found("kept"), Objects::isNull);
        await("the data is gone", () -> Files.exists(place), there -> !there);
        await(
                "the volume is gone",
                () -> client.persistentVolumes().withName(volume.getMetadata().getName()).get(),
                Objects::isNull);
    }

    @Test
    void aPodWaitsForAMissingClaim() {
        pod("early", of("late"));
        var why = "0/1 nodes are available: persistentvolumeclaim \"late\" not found. preemption: ";
        await(
                "the scheduler says why",
                () -> client.pods().inNamespace("default").withName("early").get(),
                pod ->
                        pod.getStatus().getConditions().stream()
                                .map(PodCondition::getMessage)
                                .anyMatch(each -> each != null && each.startsWith(why)));
        claim("late");
        running("early");
        delete("early");
    }

    @Test
    void anEphemeralClaimIsDeletedWithItsPod() {
        pod(
                "short",
                """
                ephemeral:
                        volumeClaimTemplate:
                          spec:
                            accessModes: [ReadWriteOnce]
                            resources: {requests: {storage: 1Gi}}
                """);
        running("short");
        var place = Path.of(volumeOf("short-data").getSpec().getLocal().getPath());
        assertThat(place).isDirectory();
        delete("short");
        await("the claim is gone", () -> found("short-data"), Objects::isNull);
        await("the data is gone", () -> Files.exists(place), there -> !there);
    }
}
