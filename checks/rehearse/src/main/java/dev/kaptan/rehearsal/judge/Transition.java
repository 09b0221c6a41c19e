package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.status.Status;
import dev.kaptan.observation.manifest.Manifest;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a cluster went through from one version to the next.
 *
 * @param healthy the state whose health must be kept: that of the old version, also in a rollback
 * @param changes the writes between the two states, in order
 * @param replaced the state after every Pod was then replaced, and every CronJob has run once
 * @param assumptions what only the new version takes for granted, by the object that needs it
 * @param hasOperator whether an operator manages the objects that are in no manifest
 */
public record Transition(
        ClusterState healthy,
        Side before,
        List<Change> changes,
        Attempt attempt,
        Side after,
        ClusterState replaced,
        Map<ObjectRef, List<String>> assumptions,
        Provenance provenance,
        boolean hasOperator) {

    /**
     * A version in a cluster that has settled.
     *
     * @param installs for each object that could be compared, what a new install gives
     */
    public record Side(
            Map<ObjectRef, Manifest> manifests,
            ClusterState state,
            Map<ObjectRef, Comparison> installs) {}

    /**
     * An object as it is and as a new install gives it, in the API version of its manifest.
     *
     * @param installed has the live values of what the server allocates or keeps
     * @param created has new ones; null if that was not tried, or is not possible beside the object
     */
    public record Comparison(ObjectNode live, ObjectNode installed, @Nullable ObjectNode created) {}

    /**
     * A write.
     *
     * @param object null for a deletion
     */
    public record Change(ObjectRef ref, @Nullable ObjectNode object) {}

    /**
     * What Helm or kubectl did.
     *
     * @param succeeded false if it failed, or waited for something that never happens
     * @param postponed the objects that the tool deletes once it no longer fails
     */
    public record Attempt(boolean succeeded, List<Rejection> rejections, Set<ObjectRef> postponed) {

        public Attempt(boolean succeeded, List<Rejection> rejections) {
            this(succeeded, rejections, Set.of());
        }
    }

    /** An object that the server or the tool has refused. */
    public record Rejection(ObjectRef object, String message, List<Status.Cause> causes) {

        /** Returns the object and the message, without the values of a Secret. */
        public String describe() {
            return object + ": " + withoutValues(message);
        }

        String withoutValues(String text) {
            return object.is("Secret") ? SecretValues.withoutQuotedValues(text) : text;
        }
    }

    /** The source of the CRDs that Helm creates in an install, and ignores in an upgrade. */
    public static final String CRD_FOLDER = "crds/";

    /** Returns the workload as the old version had it, or null. */
    @Nullable Workload healthy(ObjectRef ref) {
        return healthy.workloads().stream()
                .filter(each -> each.ref().equals(ref))
                .findFirst()
                .orElse(null);
    }

    /**
     * Returns whether a workload is not ready, and the lack of egress may be why. It is not if the
     * old version did well without what it asked for.
     */
    public boolean needsEgress(Workload workload, ClusterState state) {
        var old = healthy(workload.ref());
        return !workload.isDone()
                && state.isBlocked(workload)
                && !(old != null && old.isDone() && healthy.isBlocked(old));
    }

    /** Returns whether an operator, and not a manifest, decides about an object. */
    boolean isOperated(ObjectRef ref) {
        return hasOperator && !before.manifests().containsKey(ref);
    }

    /**
     * Returns the fields in which an object's manifests differ; none unless both versions have it.
     */
    List<FieldDelta> manifestChanges(ObjectRef ref) {
        var old = before.manifests().get(ref);
        var next = after.manifests().get(ref);
        return old == null || next == null
                ? List.of()
                : FieldDelta.between(old.object(), next.object());
    }
}
