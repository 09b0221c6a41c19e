package dev.kaptan.agent;

import static dev.kaptan.agent.testing.TestPods.bound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.agent.testing.AgentUnderTest;
import dev.kaptan.agent.testing.TestPki;
import dev.kaptan.client.testing.TestApiServer;
import dev.kaptan.runtime.ContainerState;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;
import dev.kaptan.testing.Polling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.VolumeBuilder;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;

/** Tests what users see when a volume disappears or the node's disk is full. */
@Tag("integration")
class DiskFailuresTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String IMAGE = "busybox:1.36";

    @TempDir Path directory;
    private final TestApiServer api = new TestApiServer();
    private final InMemoryContainerRuntime runtime =
            new InMemoryContainerRuntime(Clock.systemUTC(), spec -> SimulatedBehavior.runsForever())
                    .withImage(IMAGE);
    private TestPki pki;
    private AgentUnderTest agent;

    private void startAgent(String... arguments) throws Exception {
        pki = pki == null ? new TestPki(directory) : pki;
        agent = AgentUnderTest.start(api, directory.resolve("data"), pki, runtime, arguments);
        AgentUnderTest.assignPodCidr(api);
    }

    @AfterEach
    void stop() {
        agent.close();
        api.close();
    }

    private static Pod mounting(String name, VolumeBuilder volume) {
        return new PodBuilder(bound(name, IMAGE))
                .editSpec()
                .withVolumes(volume.withName("v").build())
                .editFirstContainer()
                .addNewVolumeMount()
                .withName("v")
                .withMountPath("/data")
                .endVolumeMount()
                .endContainer()
                .endSpec()
                .build();
    }

    private PodStatus awaitPhase(String name, String phase) throws InterruptedException {
        Polling.await(SOON).until(() -> phase.equals(api.pod(name).getStatus().getPhase()));
        return api.pod(name).getStatus();
    }

    private void awaitEvent(String reason, String part) throws InterruptedException {
        Polling.await(SOON)
                .until(() -> api.messages(reason).stream().anyMatch(text -> text.contains(part)));
    }

    private void endContainer() {
        runtime.end(runtime.containers().getFirst().id(), 1, ContainerState.ExitCause.EXITED);
    }

    private void awaitRestart(String name) throws InterruptedException {
        Polling.await(SOON)
                .until(() ->
                        api.pod(name)
                                        .getStatus()
                                        .getContainerStatuses()
                                        .getFirst()
                                        .getRestartCount()
                                == 1);
    }

    private Path directoryOf(String pod) {
        return directory.resolve("data/pods").resolve(api.pod(pod).getMetadata().getUid());
    }

    /** A database that started on a new, empty directory would seem to have lost all rows. */
    @Test
    void doesNotRestartAContainerWhileItsVolumeDirectoryIsMissing() throws Exception {
        startAgent();
        var disk = Files.createDirectory(directory.resolve("disk"));
        bindClaim("rows", disk);
        api.create(mounting("db", new VolumeBuilder().withNewPersistentVolumeClaim("rows", false)));
        awaitPhase("db", "Running");

        var away = Files.move(disk, directory.resolve("away"));
        endContainer();
        awaitEvent("FailedMount", "path \"%s\" does not exist".formatted(disk));
        assertThat(disk).doesNotExist();
        assertThat(runtime.containers()).hasSize(1);

        Files.move(away, disk);
        awaitRestart("db");
    }

    private void bindClaim(String name, Path disk) {
        api.create(
                """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec:
                  accessModes: [ReadWriteOnce]
                  resources: {requests: {storage: 1Gi}}
                  storageClassName: ""
                  volumeName: pv
                """
                        .formatted(name));
        var claim = api.client.persistentVolumeClaims().inNamespace("default").withName(name);
        api.create(
                """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: pv}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  claimRef: {namespace: default, name: %s, uid: %s}
                  local: {path: "%s"}
                  nodeAffinity:
                    required:
                      nodeSelectorTerms:
                      - matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]
                """
                        .formatted(name, claim.get().getMetadata().getUid(), disk));
        api.merge(claim.subresource("status"), "{\"status\": {\"phase\": \"Bound\"}}");
    }

    /** Each file's path is already occupied, so writing fails as it would on a full disk. */
    @Test
    void reportsWhyPodFilesCannotBeWrittenAndStartsOnceTheyCan() throws Exception {
        var pods = Files.createDirectory(directory.resolve("data")).resolve("pods");
        Files.createSymbolicLink(pods, directory.resolve("nowhere"));
        startAgent();
        api.create(bound("web", IMAGE));
        awaitEvent("Failed", "error making pod data directories: ");
        Files.delete(pods);
        awaitPhase("web", "Running");

        var hosts = directoryOf("web").resolve("etc-hosts");
        Files.delete(hosts);
        Files.createDirectory(hosts);
        endContainer();
        awaitEvent("Failed", hosts.toString());
        Polling.await(SOON)
                .until(() ->
                        api.pod("web")
                                .getStatus()
                                .toString()
                                .contains("CreateContainerConfigError"));
    }

    /** The second agent requires more free space than any disk has. */
    @Test
    void aFullDiskEvictsThePodThatFillsItAndAdmitsNoOther() throws Exception {
        startAgent();
        api.create(mounting("fills", new VolumeBuilder().withNewEmptyDir().endEmptyDir()));
        api.create(bound("modest", IMAGE));
        awaitPhase("fills", "Running");
        awaitPhase("modest", "Running");
        Files.write(
                directoryOf("fills").resolve("volumes/kubernetes.io~empty-dir/v/file"),
                new byte[2 << 20]);
        agent.close();
        startAgent("--kaptan.agent.node-pressure.eviction-hard=nodefs.available<100%");

        var evicted = awaitPhase("fills", "Failed");
        assertThat(evicted.getReason()).isEqualTo("Evicted");
        assertThat(evicted.getMessage())
                .startsWith("The node was low on resource: ephemeral-storage.");
        api.create(bound("late", IMAGE));
        assertThat(awaitPhase("late", "Failed").getMessage())
                .contains("The node had condition: [DiskPressure].");
        agent.parts().pressure().synchronize();
        assertThat(agent.parts().evictions().of(api.pod("modest").getMetadata().getUid())).isNull();
    }
}
