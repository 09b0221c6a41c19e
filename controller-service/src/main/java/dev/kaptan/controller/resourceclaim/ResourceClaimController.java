package dev.kaptan.controller.resourceclaim;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.device.PodResourceClaimEntry;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.pods.PodStatusQueries;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;

import java.util.List;

/** Reconciles Pods that use ResourceClaims, and the claims themselves. */
public final class ResourceClaimController implements ControlLoop {
    private final Store<Pod> pods;
    private final Store<ResourceClaim> claims;
    private final PodResourceClaimCreator claimCreator;
    private final ResourceClaimConsumers users;
    private final ResourceClaimWriter writer;
    private final Controller<ObjectKey> podLoop;
    private final Controller<ObjectKey> claimLoop;

    public ResourceClaimController(ManagerContext shared) {
        var context = shared.of("resource-claim-controller", "resource_claim");
        podLoop = context.controller("resource_claim", 4, Pod.class, this::syncPod);
        claimLoop =
                context.controller("resource_claim_users", 4, ResourceClaim.class, this::syncClaim);
        var informers = context.informers();
        pods = informers.of(Pod.class).index(ResourceClaimConsumers.index()).store();
        claims = informers.of(ResourceClaim.class).index(CacheIndex.byController()).store();
        var templates = informers.of(ResourceClaimTemplate.class);
        users = new ResourceClaimConsumers(pods, context.client());
        writer = new ResourceClaimWriter(context.client());
        claimCreator = new PodResourceClaimCreator(context, claims, templates.store(), writer);
        informers.of(Pod.class).handle(new PodHandler());
        informers.of(ResourceClaim.class).handle(InformerEventHandler.onAny(this::claimChanged));
        templates.handle(InformerEventHandler.onAny(this::templateChanged));
    }

    private final class PodHandler implements InformerEventHandler<Pod> {
        @Override
        public void added(Pod pod) {
            if (pod.getSpec().getResourceClaims().isEmpty()
                    && PodResourceClaimEntry.extendedResourceClaim(pod) == null) {
                return;
            }
            if (ResourceClaimConsumers.isPodDone(pod)) {
                enqueueClaims(pod);
            } else if (!OwnerReferences.isTerminating(pod)) {
                podLoop.queue().add(ObjectKey.of(pod));
            }
        }

        @Override
        public void updated(Pod before, Pod after) {
            added(after);
        }

        @Override
        public void deleted(Pod last) {
            claimCreator.forget(last);
            enqueueClaims(last);
        }
    }

    /** Enqueues the claims that the Pod references or owns. */
    private void enqueueClaims(Pod pod) {
        claims.byIndex(CacheIndex.CONTROLLER, pod.getMetadata().getUid())
                .forEach(claim -> claimLoop.queue().add(ObjectKey.of(claim)));
        for (PodResourceClaimEntry entry : PodResourceClaimEntry.of(pod)) {
            if (entry.claim() != null) {
                claimLoop
                        .queue()
                        .add(new ObjectKey(pod.getMetadata().getNamespace(), entry.claim()));
            }
        }
    }

    /** Enqueues the claim and its Pods, so that a deleted generated claim is recreated. */
    private void claimChanged(ResourceClaim claim) {
        var meta = claim.getMetadata();
        claimLoop.queue().add(ObjectKey.of(claim));
        enqueuePods(users.ofClaim(meta.getNamespace(), meta.getName()));
    }

    private void templateChanged(ResourceClaimTemplate template) {
        var meta = template.getMetadata();
        enqueuePods(users.ofTemplate(meta.getNamespace(), meta.getName()));
    }

    private void enqueuePods(List<Pod> using) {
        using.stream()
                .filter(PodStatusQueries::isActive)
                .forEach(pod -> podLoop.queue().add(ObjectKey.of(pod)));
    }

    @Override
    public void start() {
        podLoop.start();
        claimLoop.start();
    }

    @Override
    public void close() {
        podLoop.close();
        claimLoop.close();
    }

    private ReconcileResult syncPod(ObjectKey key) {
        var pod = pods.get(key);
        return pod == null || !PodStatusQueries.isActive(pod)
                ? ReconcileResult.done()
                : claimCreator.ensure(pod);
    }

    private ReconcileResult syncClaim(ObjectKey key) {
        var claim = claims.get(key);
        if (claim != null) {
            writer.execute(
                    ResourceClaimPlan.of(
                            claim, users.activeConsumers(claim), users.isOwnerFinished(claim)),
                    claim);
        }
        return ReconcileResult.done();
    }
}
