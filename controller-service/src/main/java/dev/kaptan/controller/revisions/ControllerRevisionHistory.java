package dev.kaptan.controller.revisions;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.WorkQueue;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.ownership.ControllerRefManager;
import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.util.List;
import java.util.Set;

/** Reads and writes the ControllerRevisions of all owners of one kind. */
public final class ControllerRevisionHistory {
    private final KubernetesClient client;
    private final Informer<ControllerRevision> informer;
    private final ControllerRefManager<ControllerRevision> refManager;
    private final ControllerRevisions revisions;

    /** Creates the history of owners whose revisions have their hash in {@code hashLabel}. */
    public ControllerRevisionHistory(ManagerContext context, String hashLabel) {
        client = context.client();
        informer = context.informers().of(ControllerRevision.class);
        refManager = new ControllerRefManager<>(client, informer);
        revisions = new ControllerRevisions(client.getKubernetesSerialization(), hashLabel);
    }

    /**
     * The revision of the current template.
     *
     * @param collisions the number of name collisions, to be stored in the status
     */
    public record UpdateRevision(ControllerRevision revision, int collisions) {}

    /** Enqueues the controller of each revision that changes, if it is of this kind. */
    public void onChange(String kind, WorkQueue<ObjectKey> owners) {
        informer.handle(
                InformerEventHandler.onAny(revision -> {
                    var owner = OwnerReferences.controllerOf(revision);
                    if (owner != null && owner.getKind().equals(kind)) {
                        owners.add(
                                new ObjectKey(
                                        revision.getMetadata().getNamespace(), owner.getName()));
                    }
                }));
    }

    /** Adopts and releases revisions, and returns those that the owner now controls. */
    public List<ControllerRevision> claim(HasMetadata owner, LabelSelector selector) {
        return ControllerRevisions.sorted(refManager.claim(owner, selector));
    }

    /** Returns the template stored in a revision. */
    public PodTemplateSpec template(ControllerRevision revision) {
        return revisions.template(revision);
    }

    /**
     * Returns the template's revision, creating it or renumbering it as the latest if necessary.
     */
    public UpdateRevision ensureUpdateRevision(
            HasMetadata owner,
            PodTemplateSpec template,
            List<ControllerRevision> known,
            @Nullable Integer collisions) {
        int count = collisions == null ? 0 : collisions;
        long highest = known.stream().mapToLong(ControllerRevisions::number).max().orElse(0);
        var found = revisions.find(template, known);
        if (found == null) {
            return create(owner, template, highest + 1, count);
        }
        return new UpdateRevision(
                ControllerRevisions.number(found) == highest ? found : renumber(found, highest + 1),
                count);
    }

    private ControllerRevision renumber(ControllerRevision revision, long number) {
        return client.resource(new ControllerRevisionBuilder(revision).withRevision(number).build())
                .update();
    }

    private UpdateRevision create(
            HasMetadata owner, PodTemplateSpec template, long number, int collisions) {
        for (int count = collisions; ; count++) {
            var desired = revisions.build(owner, template, number, count);
            try {
                return new UpdateRevision(client.resource(desired).create(), count);
            } catch (KubernetesClientException rejected) {
                if (rejected.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw rejected;
                }
            }
            var existing = client.resource(desired).get();
            if (existing != null
                    && OwnerReferences.controls(owner, existing)
                    && PodTemplateHash.equalIgnoringHash(revisions.template(existing), template)) {
                return new UpdateRevision(existing, count);
            }
        }
    }

    /** Deletes the oldest unreferenced revisions beyond the limit. */
    public void truncate(List<ControllerRevision> known, Set<String> live, int limit) {
        ControllerRevisions.surplus(known, live, limit)
                .forEach(revision -> client.resource(revision).delete());
    }
}
