package dev.kaptan.controller.daemonset;

import dev.kaptan.client.placement.NodeSelectors;
import dev.kaptan.client.placement.Tolerations;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;

import java.util.List;

/** Whether a Node gets a Pod of a DaemonSet, and whether it keeps one. */
enum NodeEligibility {
    /** One is made there. */
    RUNS,
    /** None is made, but one that is there stays. */
    STAYS,
    /** One that is there goes. */
    GOES;

    static NodeEligibility of(DaemonSet set, Node node) {
        var template = set.getSpec().getTemplate().getSpec();
        var name = template.getNodeName();
        boolean elsewhere =
                name != null && !name.isEmpty() && !name.equals(node.getMetadata().getName());
        if (elsewhere || !NodeSelectors.match(template, node)) {
            return GOES;
        }
        List<Taint> taints = node.getSpec() == null ? List.of() : node.getSpec().getTaints();
        var tolerations = DaemonPodFactory.tolerations(template);
        var result = RUNS;
        for (var taint : taints) {
            if ("PreferNoSchedule".equals(taint.getEffect())
                    || Tolerations.cover(tolerations, taint)) {
                continue;
            }
            if ("NoExecute".equals(taint.getEffect())) {
                return GOES;
            }
            result = STAYS;
        }
        return result;
    }
}
