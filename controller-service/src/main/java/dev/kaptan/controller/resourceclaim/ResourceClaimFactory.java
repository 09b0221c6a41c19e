package dev.kaptan.controller.resourceclaim;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/** Builds ResourceClaims from templates. */
final class ResourceClaimFactory {

    /**
     * The annotation that names the {@code spec.resourceClaims} entry that a claim was generated
     * for.
     */
    static final String POD_CLAIM_NAME_ANNOTATION = "resource.kubernetes.io/pod-claim-name";

    /** Leaves space for a hyphen and five random characters in a 63-character name. */
    private static final int MAX_BASE_NAME_LENGTH = 57;

    private ResourceClaimFactory() {}

    /**
     * Builds the claim for an entry of the Pod's {@code spec.resourceClaims}, with a generated
     * name.
     */
    static ResourceClaim of(
            Pod pod, String entry, ResourceClaimTemplate template, KubernetesRelease release) {
        @Nullable ObjectMeta meta = template.getSpec().getMetadata();
        var annotations = new HashMap<String, String>();
        if (meta != null && meta.getAnnotations() != null) {
            annotations.putAll(meta.getAnnotations());
        }
        annotations.put(POD_CLAIM_NAME_ANNOTATION, entry);
        var owner = OwnerReferences.controllerReference(pod);
        if (release.isAtLeast(KubernetesRelease.V1_35)) {
            owner.setBlockOwnerDeletion(null);
        }
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withGenerateName(baseName(pod.getMetadata().getName(), entry))
                .withOwnerReferences(owner)
                .withAnnotations(annotations)
                .withLabels(meta == null || meta.getLabels() == null ? Map.of() : meta.getLabels())
                .endMetadata()
                .withSpec(template.getSpec().getSpec())
                .build();
    }

    /**
     * Joins the Pod and entry names into a {@code generateName}, truncating both proportionally.
     */
    static String baseName(String pod, String entry) {
        String whole = pod + "-" + entry + "-";
        int length = whole.length();
        return length <= MAX_BASE_NAME_LENGTH
                ? whole
                : pod.substring(0, pod.length() * MAX_BASE_NAME_LENGTH / length)
                        + "-"
                        + entry.substring(0, entry.length() * MAX_BASE_NAME_LENGTH / length);
    }

    /** Returns whether the claim was generated for this {@code spec.resourceClaims} entry. */
    static boolean isFor(String entry, ResourceClaim claim) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations != null && entry.equals(annotations.get(POD_CLAIM_NAME_ANNOTATION));
    }
}
