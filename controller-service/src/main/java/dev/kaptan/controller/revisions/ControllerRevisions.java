package dev.kaptan.controller.revisions;

import dev.kaptan.api.model.json.GoJson;
import dev.kaptan.client.meta.OwnerReferences;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads, builds and selects ControllerRevisions. Has no side effects. */
public final class ControllerRevisions {
    /** The hash label of a StatefulSet's revisions. */
    public static final String HASH = "controller.kubernetes.io/hash";

    private static final Comparator<ControllerRevision> OLDEST_FIRST =
            Comparator.comparingLong(ControllerRevisions::number)
                    .thenComparing(revision -> revision.getMetadata().getCreationTimestamp())
                    .thenComparing(revision -> revision.getMetadata().getName());

    private final KubernetesSerialization json;
    private final String hashLabel;

    ControllerRevisions(KubernetesSerialization json, String hashLabel) {
        this.hashLabel = hashLabel;
        this.json = json;
    }

    /** Returns the revision number that {@code kubectl rollout history} shows. */
    public static long number(ControllerRevision revision) {
        return revision.getRevision() == null ? 0 : revision.getRevision();
    }

    /** Sorts by revision number. */
    static List<ControllerRevision> sorted(List<ControllerRevision> revisions) {
        return revisions.stream().sorted(OLDEST_FIRST).toList();
    }

    /** Returns the latest revision with the template, or null. */
    @Nullable ControllerRevision find(
            PodTemplateSpec template, List<ControllerRevision> revisions) {
        for (var revision : sorted(revisions).reversed()) {
            if (PodTemplateHash.equalIgnoringHash(template(revision), template)) {
                return revision;
            }
        }
        return null;
    }

    /** Returns the Pod template stored in a revision, or an empty template if there is none. */
    public PodTemplateSpec template(ControllerRevision revision) {
        if (json.convertValue(revision.getData(), Map.class).get("spec") instanceof Map<?, ?> spec
                && spec.get("template") instanceof Map<?, ?> kept) {
            var template = new LinkedHashMap<Object, Object>(kept);
            template.remove("$patch");
            try {
                return json.convertValue(template, PodTemplateSpec.class);
            } catch (JacksonException | IllegalArgumentException noTemplate) {
                return new PodTemplateSpec();
            }
        }
        return new PodTemplateSpec();
    }

    /**
     * Builds a revision for the template. Its data is the strategic merge patch that {@code kubectl
     * rollout undo} sends to restore the template. Clients compare it byte for byte with Go's
     * encoding of that patch, whose keys are sorted.
     */
    ControllerRevision build(
            HasMetadata owner, PodTemplateSpec template, long number, int collisions) {
        var hash = PodTemplateHash.of(template, collisions == 0 ? null : collisions);
        var patch = json.convertValue(template, ObjectNode.class).put("$patch", "replace");
        // The one list of a template that may be empty, and that Go then does not omit.
        patch.findValues("projected").stream()
                .filter(volume -> volume.isObject() && !volume.has("sources"))
                .forEach(volume -> ((ObjectNode) volume).putNull("sources"));
        var labels = template.getMetadata() == null ? null : template.getMetadata().getLabels();
        var annotations = owner.getMetadata().getAnnotations();
        return new ControllerRevisionBuilder()
                .withNewMetadata()
                .withNamespace(owner.getMetadata().getNamespace())
                .withName(PodTemplateHash.name(owner.getMetadata().getName(), hash))
                .withLabels(labels == null ? new HashMap<>() : new HashMap<>(labels))
                .addToLabels(hashLabel, hash)
                .withAnnotations(annotations == null ? new HashMap<>() : annotations)
                .withOwnerReferences(OwnerReferences.controllerReference(owner))
                .endMetadata()
                .withRevision(number)
                .withData(Map.of("spec", Map.of("template", GoJson.sorted(patch))))
                .build();
    }

    /**
     * Returns the oldest revisions beyond the limit.
     *
     * @param live the names of revisions that Pods or the status still reference; they are not
     *     counted
     * @param limit the history limit; a negative one, which the API accepts for StatefulSets, keeps
     *     all
     */
    static List<ControllerRevision> surplus(
            List<ControllerRevision> revisions, Set<String> live, int limit) {
        if (limit < 0) {
            return List.of();
        }
        var history =
                sorted(revisions).stream()
                        .filter(revision -> !live.contains(revision.getMetadata().getName()))
                        .toList();
        return history.subList(0, Math.max(0, history.size() - limit));
    }
}
