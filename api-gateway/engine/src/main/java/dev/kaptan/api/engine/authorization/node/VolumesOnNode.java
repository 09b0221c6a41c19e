package dev.kaptan.api.engine.authorization.node;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Looks up the PersistentVolumes whose claims are used by a node's Pods. */
final class VolumesOnNode {

    /** The CSI Secret references that are needed on nodes. */
    private static final List<String> SECRETS =
            List.of("nodeStageSecretRef", "nodePublishSecretRef", "nodeExpandSecretRef");

    private final ServedResource volumes;
    private final ServedResource claims;
    private final ServedResource attachments;
    private final PodsOnNode pods;

    VolumesOnNode(ServedResources resources, PodsOnNode pods) {
        this.volumes = resources.require("", "v1", "persistentvolumes");
        this.claims = resources.require("", "v1", "persistentvolumeclaims");
        this.attachments = resources.require("storage.k8s.io", "v1", "volumeattachments");
        this.pods = pods;
    }

    /** Returns whether the named VolumeAttachment is for the node. */
    boolean attachedTo(String node, String attachment) {
        var stored =
                attachment.isEmpty() ? null : attachments.read(attachments.key("", attachment));
        return stored != null && Json.text(stored.object(), "spec", "nodeName").equals(node);
    }

    /**
     * Returns whether a volume used by the node's Pods passes the Secret to its CSI driver on the
     * node.
     */
    boolean name(String node, String namespace, String secret) {
        return pods.anyUsesClaim(
                node,
                (place, claim) -> {
                    var stored = claims.readCached(claims.key(place, claim));
                    return stored != null
                            && referencesSecret(
                                    Json.text(stored.object(), "spec", "volumeName"),
                                    place + "/" + claim,
                                    namespace + "/" + secret);
                });
    }

    private boolean referencesSecret(String volume, String claim, String secret) {
        var stored = volume.isEmpty() ? null : volumes.readCached(volumes.key("", volume));
        if (stored == null || !claim.equals(name(stored.object(), "spec", "claimRef"))) {
            return false;
        }
        return SECRETS.stream()
                .anyMatch(field -> secret.equals(name(stored.object(), "spec", "csi", field)));
    }

    private static String name(ObjectNode object, String... reference) {
        var found = Json.at(object, reference);
        return found.path("namespace").asString("") + "/" + found.path("name").asString("");
    }

    boolean usedOn(String node, String volume) {
        var stored = volume.isEmpty() ? null : volumes.read(volumes.key("", volume));
        if (stored == null) {
            return false;
        }
        String claim = Json.text(stored.object(), "spec", "claimRef", "name");
        return !claim.isEmpty()
                && pods.anyUses(
                        node,
                        Json.text(stored.object(), "spec", "claimRef", "namespace"),
                        pod -> pod.claims().contains(claim));
    }
}
