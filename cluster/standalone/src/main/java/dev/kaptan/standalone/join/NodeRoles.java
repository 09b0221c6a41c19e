package dev.kaptan.standalone.join;

import io.fabric8.kubernetes.api.model.Node;

/** kubeadm's label of control plane nodes. */
public final class NodeRoles {

    public static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    private NodeRoles() {}

    public static boolean isControlPlane(Node node) {
        var labels = node.getMetadata().getLabels();
        return labels != null && labels.containsKey(CONTROL_PLANE);
    }
}
