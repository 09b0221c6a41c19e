package dev.kaptan.controller.statefulset;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.PodStatusQueries;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.net.HttpURLConnection;
import java.util.HashMap;

/**
 * Creates the PersistentVolumeClaims of a StatefulSet's Pods from its templates, and applies the
 * retention policy.
 */
final class StatefulSetPvcControl {
    private final ManagerContext context;
    private final StatefulSetEventMessages messages;
    private final Informer<PersistentVolumeClaim> claims;

    StatefulSetPvcControl(ManagerContext context, StatefulSetEventMessages messages) {
        this.messages = messages;
        this.context = context;
        claims = context.informers().of(PersistentVolumeClaim.class);
    }

    /**
     * Creates a Pod's missing claims; returns false while a claim of an earlier Pod is still being
     * deleted.
     */
    boolean ensureClaims(StatefulSet set, int ordinal) {
        var pod = set.getMetadata().getName() + "-" + ordinal;
        for (var template : set.getSpec().getVolumeClaimTemplates()) {
            var name = StatefulSetPodFactory.claimName(set, template, ordinal);
            var claim = claims.store().get(set.getMetadata().getNamespace(), name);
            if (claim == null) {
                create(set, template, name, pod);
            } else if (PvcRetentionPolicy.isStale(pod, claim)) {
                return false;
            }
        }
        return true;
    }

    /** Recreates the deleted claims of pending Pods, which could otherwise never start. */
    void recreateMissingClaims(StatefulSetSyncState state) {
        for (var pod : state.pods()) {
            int ordinal = PodOrdinal.of(state.set(), pod);
            if (state.isInRange(ordinal)
                    && PodStatusQueries.phase(pod).equals("Pending")
                    && !OwnerReferences.isTerminating(pod)) {
                ensureClaims(state.set(), ordinal);
            }
        }
    }

    private void create(StatefulSet set, PersistentVolumeClaim template, String name, String pod) {
        var labels = new HashMap<String, String>();
        if (template.getMetadata().getLabels() != null) {
            labels.putAll(template.getMetadata().getLabels());
        }
        if (set.getSpec().getSelector().getMatchLabels() != null) {
            labels.putAll(set.getSpec().getSelector().getMatchLabels());
        }
        var claim =
                new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(set.getMetadata().getNamespace())
                        .withName(name)
                        .withLabels(labels)
                        .withOwnerReferences(PvcRetentionPolicy.initialReferences(set))
                        .withAnnotations(template.getMetadata().getAnnotations())
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .build();
        var what = messages.worded("Create Claim " + name);
        var where = " Pod " + pod + " in StatefulSet " + set.getMetadata().getName();
        try {
            context.client().resource(claim).create();
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return;
            }
            context.events()
                    .warning(
                            set,
                            "FailedCreate",
                            what
                                    + " for"
                                    + where
                                    + " failed error: "
                                    + FailureMessage.of(rejected));
            context.events()
                    .warning(
                            set,
                            "FailedCreate",
                            messages.createFailed(
                                    set,
                                    pod,
                                    "failed to create PVC "
                                            + name
                                            + ": "
                                            + FailureMessage.of(rejected)));
            throw rejected;
        }
        context.events().normal(set, "SuccessfulCreate", what + where + " success");
    }

    /**
     * Updates the owner references of a Pod's claims to match the retention policy; returns whether
     * any changed.
     */
    boolean applyRetentionPolicy(StatefulSetSyncState state, Pod pod) {
        boolean changed = false;
        for (var template : state.spec().getVolumeClaimTemplates()) {
            changed |= applyRetentionPolicy(state, pod, template);
        }
        return changed;
    }

    private boolean applyRetentionPolicy(
            StatefulSetSyncState state, Pod pod, PersistentVolumeClaim template) {
        var name =
                StatefulSetPodFactory.claimName(
                        state.set(), template, PodOrdinal.of(state.set(), pod));
        var claim = claims.store().get(pod.getMetadata().getNamespace(), name);
        if (claim == null) {
            return false;
        }
        var desired = PvcRetentionPolicy.references(state, pod, claim);
        if (desired.equals(claim.getMetadata().getOwnerReferences())) {
            return false;
        }
        context.client()
                .resource(
                        new PersistentVolumeClaimBuilder(claim)
                                .editMetadata()
                                .withOwnerReferences(desired)
                                .endMetadata()
                                .build())
                .update();
        return true;
    }
}
