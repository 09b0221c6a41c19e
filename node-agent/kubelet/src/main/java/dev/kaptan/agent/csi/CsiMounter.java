package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.plugin.PluginDriverException;
import dev.kaptan.agent.reference.ConfigMapAndSecretSource;
import dev.kaptan.agent.reference.TokenSource;
import dev.kaptan.agent.stats.VolumeStats;
import dev.kaptan.client.volume.CsiVolumeNames;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Calls CSI drivers to mount and unmount the volumes of this node's Pods. Each request is recorded
 * on disk first, so that it can be completed or undone after a crash of the agent, driver or host.
 * A hanging driver blocks only the Pods that use its volumes.
 */
public final class CsiMounter {
    private final KubeletDirectory kubelet;
    private final CsiDriversStore drivers;
    private final VolumeAttachmentTracker attachments;
    private final StorageApi api;
    private final CsiCredentialSource credentialSource;
    private final CsiNodeExpander expander;
    private final NodeIdentity node;
    private final Predicate<String> podDesired;
    private final KeyedMutex locks = new KeyedMutex();
    private final CsiUnmounter unmounter;

    /**
     * Identifies the node and its current boot.
     *
     * @param boot the host's boot ID; mounts do not survive a reboot
     */
    public record NodeIdentity(String name, String boot) {}

    /**
     * @param podDesired whether the Pod with a given UID should still run
     */
    public CsiMounter(
            KubeletDirectory kubelet,
            CsiDriversStore drivers,
            VolumeAttachmentTracker attachments,
            StorageApi api,
            ConfigMapAndSecretSource configSource,
            TokenSource tokens,
            NodeIdentity node,
            Predicate<String> podDesired) {
        this.kubelet = kubelet;
        this.drivers = drivers;
        this.attachments = attachments;
        this.api = api;
        this.credentialSource = new CsiCredentialSource(configSource, tokens);
        this.expander = new CsiNodeExpander(kubelet, drivers, api, credentialSource, node.name());
        this.node = node;
        this.podDesired = podDesired;
        this.unmounter = new CsiUnmounter(kubelet, drivers, attachments, locks, node.boot());
    }

    public KubeletDirectory directory() {
        return kubelet;
    }

    /** Returns whether a driver has, or may have, published a volume for the Pod. */
    public boolean hasVolumes(String podUid) throws IOException {
        return !kubelet.publishedOf(podUid).isEmpty();
    }

    /** Returns whether the host path belongs to a CSI volume. */
    public boolean manages(Path path) {
        return kubelet.contains(path);
    }

    /** Returns whether the volume at the given host path is published and ready for containers. */
    public boolean isReady(Path path) throws IOException {
        return CsiVolumeDirectory.of(path).isDone(node.boot());
    }

    /** Returns the host path of a published volume. */
    public Path path(String podUid, String name) {
        return kubelet.published(podUid, name).path();
    }

    /**
     * Stages and publishes a volume, unless it is already published.
     *
     * @param ownership applies the Pod's {@code fsGroup}; null if the Pod has none
     * @throws IOException with the error of the driver or the attacher
     */
    public void publish(CsiVolume volume, @Nullable VolumeOwnershipChanger ownership)
            throws IOException {
        var volumeDirectory = kubelet.published(volume.podUid(), volume.name());
        var volumeData = volumeDirectory.read();
        boolean same = volumeData != null && lockKey(volume).equals(volumeData.uniqueName());
        if (!same || !volumeDirectory.isDone(node.boot())) {
            locks.withLock(lockKey(volume), () -> publish(volume, ownership, volumeDirectory));
        }
    }

    private static String lockKey(CsiVolume volume) {
        return CsiVolumeNames.inStatus(volume.driver(), volume.handle());
    }

    private void publish(
            CsiVolume volume,
            @Nullable VolumeOwnershipChanger ownership,
            CsiVolumeDirectory volumeDirectory)
            throws IOException {
        var driver = drivers.require(volume.driver());
        var policy = CsiDriverPolicy.of(api.driver(volume.driver()));
        policy.requireMode(volume);
        var volumeData = CsiVolumeData.requested(volume, attachment(volume, policy), node.boot());
        requireNoNameConflict(volumeDirectory, volumeData);
        volumeDirectory.write(volumeData);
        var requests = requests(driver, volumeData, volume, ownership);
        if (requests.requiresStaging()) {
            stage(driver, requests);
        }
        publish(driver, policy, requests, volumeDirectory);
        if (ownership != null && !requests.driverSetsGroup() && policy.appliesFsGroup(volume)) {
            ownership.apply(volumeDirectory.path());
        }
        volumeDirectory.write(volumeData.done(volumeDirectory.isMounted()));
    }

    /**
     * Fails if another volume uses the directory: a PersistentVolume and an inline volume may share
     * a name.
     */
    private static void requireNoNameConflict(
            CsiVolumeDirectory volumeDirectory, CsiVolumeData podDesired) throws IOException {
        var before = volumeDirectory.read();
        if (before != null && !before.sameVolumeAs(podDesired)) {
            throw PluginDriverException.of(
                    "the Pod has another volume with the name " + podDesired.name());
        }
    }

    private String attachment(CsiVolume volume, CsiDriverPolicy policy) {
        return policy.requiresAttach(volume)
                ? CsiVolumeNames.attachment(volume.driver(), volume.handle(), node.name())
                : "";
    }

    private CsiRequestFactory requests(
            RegisteredCsiDriver driver,
            CsiVolumeData volumeData,
            CsiVolume volume,
            @Nullable VolumeOwnershipChanger ownership)
            throws IOException {
        Map<String, String> attachment =
                volumeData.attachment().isEmpty()
                        ? Map.of()
                        : attachments.await(volumeData, () -> podDesired.test(volume.podUid()));
        return new CsiRequestFactory(
                volume,
                driver.capabilities(),
                ownership == null ? null : ownership.group(),
                attachment);
    }

    private void stage(RegisteredCsiDriver driver, CsiRequestFactory requests) throws IOException {
        var volume = requests.volume();
        var volumeDirectory = kubelet.staged(volume.driver(), volume.handle());
        if (volumeDirectory.isDone(node.boot())) {
            return;
        }
        var volumeData = CsiVolumeData.requested(volume, "", node.boot());
        volumeDirectory.write(volumeData);
        Files.createDirectories(volumeDirectory.path());
        var secrets = credentialSource.secrets(volume.stageSecret(), "NodeStageSecretRef");
        var request = requests.stage(kubelet.toDriverPath(volumeDirectory.path()), secrets);
        var done = driver.call(stub -> stub.nodeStageVolume(request));
        volumeDirectory.write(volumeData.done(volumeDirectory.isMounted()));
    }

    private void publish(
            RegisteredCsiDriver driver,
            CsiDriverPolicy policy,
            CsiRequestFactory requests,
            CsiVolumeDirectory volumeDirectory)
            throws IOException {
        var volume = requests.volume();
        var secrets = credentialSource.secrets(volume.publishSecret(), "NodePublishSecretRef");
        var reported = new HashMap<>(policy.podInfo(volume));
        (policy.tokensAreSecrets() ? secrets : reported)
                .putAll(credentialSource.tokens(volume, policy));
        var staged =
                requests.requiresStaging()
                        ? kubelet.toDriverPath(
                                kubelet.staged(volume.driver(), volume.handle()).path())
                        : "";
        var request =
                requests.publish(
                        staged, kubelet.toDriverPath(volumeDirectory.path()), reported, secrets);
        var done = driver.call(stub -> stub.nodePublishVolume(request));
    }

    /** Publishes the volume of a running Pod again if its driver sets {@code requiresRepublish}. */
    public void republish(CsiVolume volume) throws IOException {
        var volumeDirectory = kubelet.published(volume.podUid(), volume.name());
        var policy = CsiDriverPolicy.of(api.driver(volume.driver()));
        if (policy.requiresRepublish()) {
            locks.withLock(
                    lockKey(volume),
                    () -> {
                        var volumeData = volumeDirectory.read();
                        var driver = drivers.require(volume.driver());
                        if (volumeData != null && volumeData.done()) {
                            publish(
                                    driver,
                                    policy,
                                    requests(driver, volumeData, volume, null),
                                    volumeDirectory);
                        }
                    });
        }
    }

    /**
     * Returns the usage that the driver reports for the volume at a host path, or null if it
     * reports none. Takes no lock, so that a hanging call cannot block unmounting.
     */
    public @Nullable VolumeStats stats(Path path) throws IOException {
        var volumeDirectory = CsiVolumeDirectory.of(path);
        var volumeData = volumeDirectory.read();
        return volumeData == null || !volumeData.done()
                ? null
                : CsiVolumeStatsReader.of(
                        drivers.require(volumeData.driver()), kubelet, volumeDirectory, volumeData);
    }

    /** Calls the driver to expand the file system of a PersistentVolume that has grown. */
    public void expand(CsiVolume volume, PersistentVolume persistent, PersistentVolumeClaim claim)
            throws IOException {
        if (CsiNodeExpander.needsNodeExpansion(claim)) {
            locks.withLock(
                    lockKey(volume), () -> expander.expandAndReport(volume, persistent, claim));
        }
    }

    /**
     * Unpublishes and unstages the volumes of a Pod whose containers have terminated. Idempotent.
     *
     * @throws IOException for the first volume that could not be released; the others are still
     *     released
     */
    public void release(String podUid) throws IOException {
        unmounter.release(podUid);
    }
}
