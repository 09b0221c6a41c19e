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
 * Plans attaching a volume to the nodes of its Pods, with the rules and messages of upstream's
 * attach/detach controller. Has no side effects.
 */
final class AttachmentPlanner {

    /**
     * The time after which a volume is force-detached from a NotReady node that still reports it in
     * use.
     */
    static final Duration FORCE_DETACH_TIMEOUT = Duration.ofMinutes(6);

    private final VolumeAttachState view;
    private final List<AttachmentStep> steps = new ArrayList<>();
    private final Set<String> attachedNodes = new HashSet<>();
    private @Nullable Duration requeueAfter;

    /**
     * The steps for one volume.
     *
     * @param requeueAfter the delay before the next sync even if nothing changes; null for none
     */
    record Plan(List<AttachmentStep> steps, @Nullable Duration requeueAfter) {}

    private AttachmentPlanner(VolumeAttachState view) {
        this.view = view;
        view.attachments().forEach(each -> attachedNodes.add(each.getSpec().getNodeName()));
    }

    static Plan plan(VolumeAttachState view) {
        var planner = new AttachmentPlanner(view);
        view.attachments().forEach(planner::planExisting);
        view.users().keySet().forEach(planner::attach);
        return new Plan(List.copyOf(planner.steps), planner.requeueAfter);
    }

    private void planExisting(VolumeAttachment attachment) {
        var node = attachment.getSpec().getNodeName();
        if (OwnerReferences.isTerminating(attachment)) {
            return; // the attacher is already detaching it
        }
        if (!view.isNeededOn(node)) {
            detach(attachment, view.nodes().get(node));
        } else if (VolumeAttachState.isAttached(attachment)) {
            if (!view.isReportedAttachedTo(node)) {
                steps.add(new AttachmentStep.MarkAttached(node, usersOn(node)));
            }
        } else if (VolumeAttachState.error(attachment) != null) {
            warnPods(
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
            var idle = view.unneededFor().getOrDefault(name, Duration.ZERO);
            if (idle.compareTo(FORCE_DETACH_TIMEOUT) >= 0) {
                steps.add(new AttachmentStep.Detach(attachment, true));
            } else {
                requeueAfter = FORCE_DETACH_TIMEOUT.minus(idle);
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
        if (!view.isNeededOn(node) || attachedNodes.contains(node)) {
            return;
        }
        if (view.isExclusive() && !attachedNodes.isEmpty()) {
            warnPods(
                    node,
                    "Multi-Attach error for volume \""
                            + volumeName()
                            + "\" "
                            + multiAttachReason(node));
        } else {
            attachedNodes.add(node);
            steps.add(new AttachmentStep.Attach(node));
        }
    }

    /**
     * Returns the Multi-Attach error message. Naming the other Pods leaks nothing, because all
     * users of a claim share a namespace.
     */
    private String multiAttachReason(String node) {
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

    private void warnPods(String node, String message) {
        usersOn(node).forEach(pod -> steps.add(new AttachmentStep.WarnPod(pod, message)));
    }

    private List<Pod> usersOn(String node) {
        return view.users().getOrDefault(node, List.of());
    }

    private String volumeName() {
        return view.volume().getMetadata().getName();
    }
}
