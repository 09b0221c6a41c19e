package dev.kaptan.agent.csi;

import dev.kaptan.agent.plugin.DriverException;
import dev.kaptan.agent.plugin.KeyedMutex;
import dev.kaptan.agent.reference.ConfigSource;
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
 * Has CSI drivers make the volumes of this node's Pods, and undo that. A driver is only asked for
 * what is noted on disk already, so that after a crash of agent, driver or machine everything is
 * finished or undone. A driver that hangs holds up the Pods of its own volumes alone.
 */
public final class CsiMounter {
    private final KubeletDirectory kubelet;
    private final CsiDriversStore drivers;
    private final VolumeAttachmentTracker attachments;
    private final StorageApi api;
    private final CsiCredentialSource context;
    private final CsiNodeExpander growth;
    private final NodeIdentity node;
    private final Predicate<String> wanted;
    private final KeyedMutex turns = new KeyedMutex();
    private final CsiUnmounter undoing;

    /**
     * The node as its volumes see it.
     *
     * @param boot names the machine's boot: what is mounted does not outlive it
     */
    public record NodeIdentity(String name, String boot) {}

    /**
     * @param wanted whether the Pod of that uid still shall run
     */
    public CsiMounter(
            KubeletDirectory kubelet,
            CsiDriversStore drivers,
            VolumeAttachmentTracker attachments,
            StorageApi api,
            ConfigSource references,
            TokenSource tokens,
            NodeIdentity node,
            Predicate<String> wanted) {
        this.kubelet = kubelet;
        this.drivers = drivers;
        this.attachments = attachments;
        this.api = api;
        this.context = new CsiCredentialSource(references, tokens);
        this.growth = new CsiNodeExpander(kubelet, drivers, api, context, node.name());
        this.node = node;
        this.wanted = wanted;
        this.undoing = new CsiUnmounter(kubelet, drivers, attachments, turns, node.boot());
    }

    public KubeletDirectory directory() {
        return kubelet;
    }

    /** Whether a driver made something for that Pod, or may have. */
    public boolean has(String podUid) throws IOException {
        return !kubelet.publishedOf(podUid).isEmpty();
    }

    /** Whether the volume that lies at that path of the host is a driver's. */
    public boolean holds(Path path) {
        return kubelet.holds(path);
    }

    /** Whether the volume that {@link #path} tells is ready for containers. */
    public boolean isReady(Path path) throws IOException {
        return CsiVolumeDirectory.of(path).isDone(node.boot());
    }

    /** Where a volume lies on the host once it is published. */
    public Path path(String podUid, String name) {
        return kubelet.published(podUid, name).path();
    }

    /**
     * Makes a volume ready for containers, unless it is.
     *
     * @param ownership null where the Pod has no {@code fsGroup}
     * @throws IOException saying what the driver, or whoever attaches the volume, refused
     */
    public void publish(CsiVolume volume, @Nullable VolumeOwnership ownership) throws IOException {
        var place = kubelet.published(volume.podUid(), volume.name());
        var note = place.read();
        boolean same = note != null && turn(volume).equals(note.inStatus());
        if (!same || !place.isDone(node.boot())) {
            turns.take(turn(volume), () -> publish(volume, ownership, place));
        }
    }

    private static String turn(CsiVolume volume) {
        return CsiVolumeNames.inStatus(volume.driver(), volume.handle());
    }

    private void publish(CsiVolume volume, @Nullable VolumeOwnership ownership, CsiVolumeDirectory place)
            throws IOException {
        var driver = drivers.require(volume.driver());
        var rules = CsiDriverPolicy.of(api.driver(volume.driver()));
        rules.requireMode(volume);
        var note = CsiVolumeData.asked(volume, attachment(volume, rules), node.boot());
        requireFree(place, note);
        place.write(note);
        var requests = requests(driver, note, volume, ownership);
        if (requests.stages()) {
            stage(driver, requests);
        }
        publish(driver, rules, requests, place);
        if (ownership != null && !requests.driverSetsGroup() && rules.changesGroup(volume)) {
            ownership.take(place.path());
        }
        place.write(note.done(place.isMounted()));
    }

    /** A claim's volume may be called as another volume that the Pod describes itself. */
    private static void requireFree(CsiVolumeDirectory place, CsiVolumeData wanted) throws IOException {
        var before = place.read();
        if (before != null && !before.sameVolumeAs(wanted)) {
            throw DriverException.of("the Pod has another volume with the name " + wanted.name());
        }
    }

    private String attachment(CsiVolume volume, CsiDriverPolicy rules) {
        return rules.attaches(volume)
                ? CsiVolumeNames.attachment(volume.driver(), volume.handle(), node.name())
                : "";
    }

    private CsiRequestFactory requests(
            RegisteredCsiDriver driver, CsiVolumeData note, CsiVolume volume, @Nullable VolumeOwnership ownership)
            throws IOException {
        Map<String, String> attachment =
                note.attachment().isEmpty()
                        ? Map.of()
                        : attachments.await(note, () -> wanted.test(volume.podUid()));
        return new CsiRequestFactory(
                volume,
                driver.capabilities(),
                ownership == null ? null : ownership.group(),
                attachment);
    }

    private void stage(RegisteredCsiDriver driver, CsiRequestFactory requests) throws IOException {
        var volume = requests.volume();
        var place = kubelet.staged(volume.driver(), volume.handle());
        if (place.isDone(node.boot())) {
            return;
        }
        var note = CsiVolumeData.asked(volume, "", node.boot());
        place.write(note);
        Files.createDirectories(place.path());
        var secrets = context.secrets(volume.stageSecret(), "NodeStageSecretRef");
        var request = requests.stage(kubelet.asKnown(place.path()), secrets);
        var done = driver.call(stub -> stub.nodeStageVolume(request));
        place.write(note.done(place.isMounted()));
    }

    private void publish(
            RegisteredCsiDriver driver, CsiDriverPolicy rules, CsiRequestFactory requests, CsiVolumeDirectory place)
            throws IOException {
        var volume = requests.volume();
        var secrets = context.secrets(volume.publishSecret(), "NodePublishSecretRef");
        var told = new HashMap<>(rules.podInfo(volume));
        (rules.tokensAreSecrets() ? secrets : told).putAll(context.tokens(volume, rules));
        var staged =
                requests.stages()
                        ? kubelet.asKnown(kubelet.staged(volume.driver(), volume.handle()).path())
                        : "";
        var request = requests.publish(staged, kubelet.asKnown(place.path()), told, secrets);
        var done = driver.call(stub -> stub.nodePublishVolume(request));
    }

    /** Publishes the volume of a running Pod again where its driver wants that now and then. */
    public void follow(CsiVolume volume) throws IOException {
        var place = kubelet.published(volume.podUid(), volume.name());
        var rules = CsiDriverPolicy.of(api.driver(volume.driver()));
        if (rules.republishes()) {
            turns.take(
                    turn(volume),
                    () -> {
                        var note = place.read();
                        var driver = drivers.require(volume.driver());
                        if (note != null && note.done()) {
                            publish(driver, rules, requests(driver, note, volume, null), place);
                        }
                    });
        }
    }

    /**
     * How full a driver says that the volume is whose {@link #path} this is; null where it says
     * nothing. Takes no turn: a driver that hangs must not keep the volume from being given back.
     */
    public @Nullable VolumeStats stats(Path path) throws IOException {
        var place = CsiVolumeDirectory.of(path);
        var note = place.read();
        return note == null || !note.done()
                ? null
                : CsiVolumeStatsReader.of(drivers.require(note.driver()), kubelet, place, note);
    }

    /** Has the driver grow the file system of a claim's volume that has become larger. */
    public void grow(CsiVolume volume, PersistentVolume persistent, PersistentVolumeClaim claim)
            throws IOException {
        if (CsiNodeExpander.awaitsNode(claim)) {
            turns.take(turn(volume), () -> growth.grow(volume, persistent, claim));
        }
    }

    /**
     * Has everything undone that was done for a Pod, whose containers have ended. Idempotent.
     *
     * @throws IOException for the first volume that could not be given back; the others are
     */
    public void release(String podUid) throws IOException {
        undoing.release(podUid);
    }
}
