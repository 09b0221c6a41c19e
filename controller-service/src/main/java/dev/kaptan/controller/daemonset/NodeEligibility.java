package dev.kaptan.controller.daemonset;

import dev.kaptan.client.placement.NodeSelectors;
import dev.kaptan.client.placement.Tolerations;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;

import java.util.List;

/** Whether a DaemonSet's Pod should be created on a Node, and whether an existing one is kept. */
enum NodeEligibility {
    /** A Pod is created on the Node. */
    SHOULD_RUN,
    /** No Pod is created, but an existing one is kept. */
    SHOULD_CONTINUE_RUNNING,
    /** An existing Pod is deleted. */
    SHOULD_NOT_RUN;

    static NodeEligibility of(DaemonSet set, Node node) {
        var template = set.getSpec().getTemplate().getSpec();
        var name = template.getNodeName();
        boolean elsewhere =
                name != null && !name.isEmpty() && !name.equals(node.getMetadata().getName());
        if (elsewhere || !NodeSelectors.match(template, node)) {
            return SHOULD_NOT_RUN;
        }
        List<Taint> taints = node.getSpec() == null ? List.of() : node.getSpec().getTaints();
        var tolerations = DaemonPodFactory.tolerations(template);
        var result = SHOULD_RUN;
        for (var taint : taints) {
            if ("PreferNoSchedule".equals(taint.getEffect())
                    || Tolerations.anyTolerates(tolerations, taint)) {
                continue;
            }
            if ("NoExecute".equals(taint.getEffect())) {
                return SHOULD_NOT_RUN;
            }
            result = SHOULD_CONTINUE_RUNNING;
        }
        return result;
    }
}
