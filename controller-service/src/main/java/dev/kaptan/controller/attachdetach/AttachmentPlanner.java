package dev.kaptan.controller.attachdetach;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.readiness.Readiness;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Brings a volume to the nodes of its Pods, by the rules and with the words of upstream's
 * attachdetach controller. Pure.
 */
final class AttachmentPlanner {

    /** After which a volume is taken from a node that is not ready and still claims to use it. */
    static final Duration PATIENCE = Duration.ofMinutes(6);

    private final VolumeAttachState view;
    private final List<AttachmentStep> steps = new ArrayList<>();
    private final Set<String> holders = new HashSet<>();
    private @Nullable Duration again;

    /**
     * @param again when to plan anew, though nothing may have changed; null for never
     */
    record Plan(List<AttachmentStep> steps, @Nullable Duration again) {}

    private AttachmentPlanner(VolumeAttachState view) {
        this.view = view;
        view.attachments().forEach(each -> holders.add(each.getSpec().getNodeName()));
    }

    static Plan plan(VolumeAttachState view) {
        var planner = new AttachmentPlanner(view);
        view.attachments().forEach(planner::look);
        view.users().keySet().forEach(planner::attach);
        return new Plan(List.copyOf(planner.steps), planner.again);
    }

    private void look(VolumeAttachment attachment) {
        var node = attachment.getSpec().getNodeName();
        if (OwnerReferences.terminating(attachment)) {
            return; // its attacher is at work
        }
        if (!view.wantedOn(node)) {
            detach(attachment, view.nodes().get(node));
        } else if (VolumeAttachState.isAttached(attachment)) {
            if (!view.isAnnouncedTo(node)) {
                steps.add(new AttachmentStep.MarkAttached(node, usersOn(node)));
            }
        } else if (VolumeAttachState.error(attachment) != null) {
            tell(
                    node,
                    "AttachVolume.Attach failed for volume \"%s\" : %s"
                            .formatted(volumeName(), VolumeAttachState.error(attachment)));
        }
    }

    private void detach(VolumeAttachment attachment, @Nullable Node node) {
        if (node == null || !uses(node)) {
            steps.add(new AttachmentStep.Detach(attachment, false));
        } else if (isOutOfService(node)) {
            steps.add(new AttachmentStep.Detach(attachment, true));
        } else if (!Readiness.isNodeReady(node)) {
            var name = attachment.getMetadata().getName();
            var idle = view.idle().getOrDefault(name, Duration.ZERO);
            if (idle.compareTo(PATIENCE) >= 0) {
                steps.add(new AttachmentStep.Detach(attachment, true));
            } else {
                again = PATIENCE.minus(idle);
            }
        }
    }

    private boolean uses(Node node) {
        return VolumeAttachState.status(node).getVolumesInUse().contains(view.name());
    }

    private static boolean isOutOfService(Node node) {
        return VolumeAttachState.taints(node).stream()
                .anyMatch(taint -> "node.kubernetes.io/out-of-service".equals(taint.getKey()));
    }

    private void attach(String node) {
        if (!view.wantedOn(node) || holders.contains(node)) {
            return;
        }
        if (view.isExclusive() && !holders.isEmpty()) {
            tell(node, "Multi-Attach error for volume \"" + volumeName() + "\" " + obstacle(node));
        } else {
            holders.add(node);
            steps.add(new AttachmentStep.Attach(node));
        }
    }

    /** The Pods that share a claim are of one namespace, so that their names are no secret. */
    private String obstacle(String node) {
        var others =
                view.users().entrySet().stream()
                        .filter(each -> !each.getKey().equals(node))
                        .flatMap(each -> each.getValue().stream())
                        .map(pod -> pod.getMetadata().getName())
                        .sorted()
                        .toList();
        return others.isEmpty()
                ? "Volume is already exclusively attached to one node and can't be attached to"
                        + " another"
                : "Volume is already used by pod(s) " + String.join(", ", others);
    }

    private void tell(String node, String message) {
        usersOn(node).forEach(pod -> steps.add(new AttachmentStep.WarnPod(pod, message)));
    }

    private List<Pod> usersOn(String node) {
        return view.users().getOrDefault(node, List.of());
    }

    private String volumeName() {
        return view.volume().getMetadata().getName();
    }
}
