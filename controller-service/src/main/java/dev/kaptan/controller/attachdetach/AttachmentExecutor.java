package dev.kaptan.controller.attachdetach;

import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.volume.CsiVolumeNames;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Executes the steps of a volume's attachment plan.
 *
 * <p>The write order prevents detaching a volume that a node is about to mount. The node marks a
 * volume in use before checking that it is attached. The controller marks it detached before
 * checking that it is unused. So at least one of them sees the other's write.
 */
final class AttachmentExecutor {
    private final KubernetesClient client;
    private final DynamicClient dynamic;
    private final EventRecorder events;

    AttachmentExecutor(KubernetesClient client, EventRecorder events) {
        this.client = client;
        this.dynamic = new DynamicClient(client);
        this.events = events;
    }

    /** Executes a step. Returns false if it must be retried later. */
    boolean execute(PersistentVolume volume, AttachmentStep step) throws InterruptedException {
        switch (step) {
            case AttachmentStep.Attach(var node) -> attach(volume, node);
            case AttachmentStep.MarkAttached announce -> markAttached(volume, announce);
            case AttachmentStep.Detach detach -> {
                return detach(volume, detach);
            }
            case AttachmentStep.WarnPod(var pod, var message) ->
                    events.warning(pod, "FailedAttachVolume", message);
        }
        return true;
    }

    private void attach(PersistentVolume volume, String node) {
        var source = volume.getSpec().getCsi();
        var attachment =
                new VolumeAttachmentBuilder()
                        .withNewMetadata()
                        .withName(
                                CsiVolumeNames.attachment(
                                        source.getDriver(), source.getVolumeHandle(), node))
                        .endMetadata()
                        .withNewSpec()
                        .withAttacher(source.getDriver())
                        .withNodeName(node)
                        .withNewSource()
                        .withPersistentVolumeName(volume.getMetadata().getName())
                        .endSource()
                        .endSpec()
                        .build();
        try {
            var created = client.resource(attachment).create();
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT) { // already exists
                throw rejected;
            }
        }
    }

    private void markAttached(PersistentVolume volume, AttachmentStep.MarkAttached step)
            throws InterruptedException {
        if (updateVolumesAttached(step.node(), VolumeAttachState.nameOf(volume), true) != null) {
            var message =
                    "AttachVolume.Attach succeeded for volume \"%s\" "
                            .formatted(volume.getMetadata().getName());
            step.users().forEach(pod -> events.normal(pod, "SuccessfulAttachVolume", message));
        }
    }

    private boolean detach(PersistentVolume volume, AttachmentStep.Detach step)
            throws InterruptedException {
        var name = VolumeAttachState.nameOf(volume);
        var spec = step.attachment().getSpec();
        var node = updateVolumesAttached(spec.getNodeName(), name, false);
        if (!step.forced()
                && node != null
                && VolumeAttachState.status(node).getVolumesInUse().contains(name)) {
            var back = updateVolumesAttached(spec.getNodeName(), name, true);
            return false;
        }
        var deleted =
                client.storage()
                        .v1()
                        .volumeAttachments()
                        .withName(step.attachment().getMetadata().getName())
                        .delete();
        return true;
    }

    /**
     * Updates {@code volumesAttached} in a Node's status. Returns the updated Node, or null if it
     * was deleted.
     *
     * @throws KubernetesClientException on failure, including a conflict
     */
    private @Nullable Node updateVolumesAttached(String node, String volume, boolean attached)
            throws InterruptedException {
        var now = client.nodes().withName(node).get();
        if (now == null) {
            return null;
        }
        var all = new ArrayList<>(VolumeAttachState.status(now).getVolumesAttached());
        boolean differs = all.removeIf(each -> each.getName().equals(volume)) != attached;
        if (!differs) {
            return now;
        }
        var list = new ArrayList<Map<String, String>>();
        all.forEach(each -> list.add(entry(each.getName(), each.getDevicePath())));
        if (attached) {
            list.add(entry(volume, ""));
        }
        return write(now, list) ? client.nodes().withName(node).get() : null;
    }

    private static Map<String, String> entry(String name, @Nullable String device) {
        return Map.of("name", name, "devicePath", device == null ? "" : device);
    }

    private boolean write(Node node, List<Map<String, String>> attached)
            throws InterruptedException {
        var version = Map.of("resourceVersion", node.getMetadata().getResourceVersion());
        return dynamic.mergePatch(
                "/api/v1/nodes/" + node.getMetadata().getName() + "/status",
                dynamic.json(
                        Map.of(
                                "metadata",
                                version,
                                "status",
                                Map.of("volumesAttached", attached))));
    }
}
