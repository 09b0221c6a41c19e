package dev.kaptan.standalone.join;

import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

/** kubeadm's label of control plane nodes. */
public final class NodeRoles {

    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    private NodeRoles() {}

    public static boolean isControlPlane(Node node) {
        var labels = node.getMetadata().getLabels();
        return labels != null && labels.containsKey(CONTROL_PLANE);
    }

    /**
     * Labels a Node. NodeRestriction does not let a node do that itself.
     *
     * @return a message for the user if the request fails; otherwise empty
     */
    public static String markControlPlane(KubernetesClient admin, String node) {
        try {
            admin.nodes()
                    .withName(node)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            "{\"metadata\":{\"labels\":{\"" + CONTROL_PLANE + "\":\"\"}}}");
            return "";
        } catch (KubernetesClientException e) {
            return "  %s is not labeled as a control plane node: %s%n"
                    .formatted(node, FailureMessage.of(e));
        }
    }
}
