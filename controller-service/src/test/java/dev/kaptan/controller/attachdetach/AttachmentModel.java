package dev.kaptan.controller.attachdetach;

import dev.kaptan.client.volume.CsiVolumeNames;

import io.fabric8.kubernetes.api.model.AttachedVolume;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A model of a volume with its nodes and Pods, and an attacher that completes every request
 * immediately.
 */
final class AttachmentModel {
    private static final String NAME = CsiVolumeNames.inStatus("d", "h");

    boolean attaches = true;
    private final PersistentVolume volume;
    private final Map<String, Node> nodes = new TreeMap<>();
    private final Map<String, Pod> pods = new TreeMap<>();
    private final Map<String, VolumeAttachment> attachments = new TreeMap<>();
    private final Map<String, Duration> idle = new HashMap<>();
    private int names;

    AttachmentModel(String accessMode) {
        volume =
                new PersistentVolumeBuilder()
                        .withNewMetadata()
                        .withName("pv")
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes(accessMode)
                        .withNewCsi()
                        .withDriver("d")
                        .withVolumeHandle("h")
                        .endCsi()
                        .endSpec()
                        .build();
    }

    AttachmentModel node(String name) {
        unmanaged(name);
        nodes.get(name).getMetadata().setAnnotations(Map.of(CsiVolumeNames.MANAGED, "true"));
        return this;
    }

    AttachmentModel unmanaged(String name) {
        var node =
                new NodeBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .endStatus()
                        .build();
        nodes.put(name, node);
        return this;
    }

    /** Adds a Node without spec and status. */
    AttachmentModel bare(String name) {
        node(name);
        nodes.get(name).setSpec(null);
        nodes.get(name).setStatus(null);
        return this;
    }

    AttachmentModel deleteNode(String node) {
        nodes.remove(node);
        return this;
    }

    AttachmentModel ready(String node, boolean ready) {
        nodes.get(node)
                .getStatus()
                .getConditions()
                .getFirst()
                .setStatus(ready ? "True" : "Unknown");
        return this;
    }

    AttachmentModel outOfService(String node) {
        var taint =
                new Taint("NoExecute", "node.kubernetes.io/out-of-service", null, "nodeshutdown");
        nodes.get(node).getSpec().setTaints(List.of(taint));
        return this;
    }

    AttachmentModel use(String node, boolean used) {
        nodes.get(node).getStatus().setVolumesInUse(used ? List.of(NAME) : List.of());
        return this;
    }

    AttachmentModel pod(String name, String node) {
        pods.put(
                name,
                new PodBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .withNewSpec()
                        .withNodeName(node)
                        .endSpec()
                        .build());
        return this;
    }

    AttachmentModel remove(String pod) {
        pods.remove(pod);
        return this;
    }

    void advanceTime(Duration time) {
        idle.replaceAll((name, before) -> before.plus(time));
    }

    /** Makes a random change: adds or removes a Pod, or toggles whether a node uses its volume. */
    void change(SplittableRandom random) {
        var node = List.copyOf(nodes.keySet()).get(random.nextInt(nodes.size()));
        switch (random.nextInt(4)) {
            case 0, 1 -> pod("p" + names++, node);
            case 2 -> pods.keySet().stream().findFirst().ifPresent(pods::remove);
            default -> use(node, holders().contains(node) && random.nextBoolean());
        }
    }

    AttachmentPlanner.Plan plan() {
        var users = new TreeMap<String, List<Pod>>();
        pods.values()
                .forEach(pod ->
                        users.computeIfAbsent(
                                        pod.getSpec().getNodeName(), node -> new ArrayList<>())
                                .add(pod));
        idle.keySet().retainAll(attachments.keySet());
        attachments.forEach((node, attachment) -> {
            if (users.containsKey(node)) {
                idle.remove(node);
            } else {
                idle.putIfAbsent(node, Duration.ZERO);
            }
        });
        return AttachmentPlanner.plan(
                new VolumeAttachState(
                        volume, attaches, List.copyOf(attachments.values()), users, nodes, idle));
    }

    /** Executes plans until only warning steps remain. */
    List<String> settle() {
        var done = new ArrayList<String>();
        for (int round = 0; round < 10; round++) {
            var steps = plan().steps();
            steps.forEach(step -> done.add(execute(step)));
            if (steps.stream().allMatch(AttachmentStep.WarnPod.class::isInstance)) {
                return done.stream().distinct().toList();
            }
        }
        throw new AssertionError("no end of " + done);
    }

    private String execute(AttachmentStep step) {
        return switch (step) {
            case AttachmentStep.Attach(var node) -> {
                attachments.put(node, attachment(node));
                yield "attach " + node;
            }
            case AttachmentStep.MarkAttached(var node, var users) -> {
                setVolumesAttached(node, List.of(new AttachedVolume("", NAME)));
                yield "announce %s to %s"
                        .formatted(
                                node,
                                String.join(
                                        ",",
                                        users.stream()
                                                .map(pod -> pod.getMetadata().getName())
                                                .toList()));
            }
            case AttachmentStep.Detach(var attachment, var forced) -> {
                var node = attachment.getSpec().getNodeName();
                attachments.remove(node);
                if (nodes.containsKey(node)) {
                    setVolumesAttached(node, List.of());
                }
                yield "detach " + node + (forced ? " by force" : "");
            }
            case AttachmentStep.WarnPod(var pod, var message) ->
                    "tell " + pod.getMetadata().getName() + ": " + message;
        };
    }

    private void setVolumesAttached(String node, List<AttachedVolume> attached) {
        var status = VolumeAttachState.status(nodes.get(node));
        status.setVolumesAttached(attached);
        nodes.get(node).setStatus(status);
    }

    private static VolumeAttachment attachment(String node) {
        return new VolumeAttachmentBuilder()
                .withNewMetadata()
                .withName(node)
                .endMetadata()
                .withNewSpec()
                .withNodeName(node)
                .endSpec()
                .withNewStatus()
                .withAttached(true)
                .endStatus()
                .build();
    }

    Set<String> holders() {
        return Set.copyOf(attachments.keySet());
    }
}
