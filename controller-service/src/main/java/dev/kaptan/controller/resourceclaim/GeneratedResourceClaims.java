package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** ResourceClaims as they are made from templates. */
final class GeneratedResourceClaims {

    /** Its value is the name of the Pod's entry that the claim is made for. */
    static final String ENTRY = "resource.kubernetes.io/pod-claim-name";

    /** Leaves room for a hyphen and five random characters in a name of 63. */
    private static final int LONGEST_BASE = 57;

    private GeneratedResourceClaims() {}

    /** The claim for an entry of a Pod, whose name the server completes. */
    static ResourceClaim of(Pod pod, String entry, ResourceClaimTemplate template) {
        @Nullable ObjectMeta meta = template.getSpec().getMetadata();
        var annotations = new HashMap<String, String>();
        if (meta != null && meta.getAnnotations() != null) {
            annotations.putAll(meta.getAnnotations());
        }
        annotations.put(ENTRY, entry);
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withGenerateName(baseName(pod.getMetadata().getName(), entry))
                .withOwnerReferences(OwnerReferences.controllerReference(pod))
                .withAnnotations(annotations)
                .withLabels(meta == null || meta.getLabels() == null ? Map.of() : meta.getLabels())
                .endMetadata()
                .withSpec(template.getSpec().getSpec())
                .build();
    }

    /** Shortens both names by the same part, so that neither vanishes behind the other. */
    static String baseName(String pod, String entry) {
        String whole = pod + "-" + entry + "-";
        int length = whole.length();
        return length <= LONGEST_BASE
                ? whole
                : pod.substring(0, pod.length() * LONGEST_BASE / length)
                        + "-"
                        + entry.substring(0, entry.length() * LONGEST_BASE / length);
    }

    /** Whether the claim was made for that entry of its Pod. */
    static boolean isFor(String entry, ResourceClaim claim) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations != null && entry.equals(annotations.get(ENTRY));
    }
}
