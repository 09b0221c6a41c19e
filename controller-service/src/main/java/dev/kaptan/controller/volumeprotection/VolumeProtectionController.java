package dev.kaptan.controller.volumeprotection;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.connect.ListPager;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.util.List;

/**
 * Reconciles the protection finalizers of PersistentVolumeClaims and PersistentVolumes. Before it
 * removes a claim's finalizer, it confirms with the API server that no Pod uses the claim.
 */
public final class VolumeProtectionController implements ControlLoop {
    private final KubernetesClient claimsClient;
    private final DynamicClient claimsWriter;
    private final DynamicClient volumesWriter;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final Store<Pod> pods;
    private final Controller<String> ofClaims;
    private final Controller<String> ofVolumes;
    private final UnusedClaimController unused;

    public VolumeProtectionController(ManagerContext context) {
        var claimsContext = context.of("pvc-protection-controller");
        claimsClient = claimsContext.client();
        claimsWriter = new DynamicClient(claimsClient);
        volumesWriter = new DynamicClient(context.of("pv-protection-controller").client());
        ofClaims = context.controllers().controller("pvc_protection", 2, this::syncClaims);
        ofVolumes =
                context.clusterScopedController(
                        "pv_protection", 2, PersistentVolume.class, this::syncVolume);
        var informers = context.informers();
        claims = informers.of(PersistentVolumeClaim.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        pods = informers.of(Pod.class).index(PodVolumeClaims.index()).store();
        unused = new UnusedClaimController(claimsContext, pods);
        informers
                .of(PersistentVolumeClaim.class)
                .handle(InformerEventHandler.onAny(this::claimChanged));
        informers
                .of(PersistentVolume.class)
                .handle(InformerEventHandler.onAny(this::volumeChanged));
        informers.of(Pod.class).handle(InformerEventHandler.onDeleted(this::onPodDeleted));
    }

    private void claimChanged(PersistentVolumeClaim claim) {
        if (ProtectionFinalizers.isDeletionCandidate(claim, ProtectionFinalizers.PVC_PROTECTION)
                || needsFinalizer(claim, ProtectionFinalizers.PVC_PROTECTION)) {
            ofClaims.queue().add(claim.getMetadata().getNamespace());
        }
    }

    private void volumeChanged(PersistentVolume volume) {
        if (ProtectionFinalizers.isDeletionCandidate(volume, ProtectionFinalizers.PV_PROTECTION)
                || needsFinalizer(volume, ProtectionFinalizers.PV_PROTECTION)) {
            ofVolumes.queue().add(volume.getMetadata().getName());
        }
    }

    private static boolean needsFinalizer(HasMetadata object, String finalizer) {
        return !OwnerReferences.isTerminating(object)
                && !object.getMetadata().getFinalizers().contains(finalizer);
    }

    @Override
    public void start() {
        ofClaims.start();
        ofVolumes.start();
        unused.start();
    }

    @Override
    public void close() {
        ofClaims.close();
        ofVolumes.close();
        unused.close();
    }

    private ReconcileResult syncClaims(String namespace) throws InterruptedException {
        @Nullable List<Pod> current = null;
        @Nullable KubernetesClientException failure = null;
        for (var claim : claims.inNamespace(namespace)) {
            boolean used = false;
            if (ProtectionFinalizers.isDeletionCandidate(
                    claim, ProtectionFinalizers.PVC_PROTECTION)) {
                used = ProtectionFinalizers.isUsed(claim, cachedPods(claim));
                if (!used) {
                    current = current == null ? pods(namespace) : current;
                    used = ProtectionFinalizers.isUsed(claim, current);
                }
            }
            try {
                ProtectionFinalizers.update(
                        claimsWriter,
                        claim,
                        ProtectionFinalizers.PVC_PROTECTION,
                        used,
                        claimPath(claim));
            } catch (KubernetesClientException rejected) {
                failure = rejected; // do not let this claim block the others
            }
        }
        if (failure != null) {
            throw failure;
        }
        return ReconcileResult.done();
    }

    private List<Pod> cachedPods(PersistentVolumeClaim claim) {
        return pods.byIndex(PodVolumeClaims.INDEX, ObjectKey.of(claim).toString());
    }

    private List<Pod> pods(String namespace) {
        return ListPager.list(options -> claimsClient.pods().inNamespace(namespace).list(options));
    }

    private static String claimPath(PersistentVolumeClaim claim) {
        var meta = claim.getMetadata();
        return "/api/v1/namespaces/%s/persistentvolumeclaims/%s"
                .formatted(meta.getNamespace(), meta.getName());
    }

    private ReconcileResult syncVolume(String name) throws InterruptedException {
        var volume = volumes.get(null, name);
        if (volume != null) {
            ProtectionFinalizers.update(
                    volumesWriter,
                    volume,
                    ProtectionFinalizers.PV_PROTECTION,
                    ProtectionFinalizers.isUsed(volume),
                    "/api/v1/persistentvolumes/" + name);
        }
        return ReconcileResult.done();
    }

    /** Enqueues the namespace if a claim's deletion may have been waiting for this Pod. */
    private void onPodDeleted(Pod last) {
        var namespace = last.getMetadata().getNamespace();
        for (var name : PodVolumeClaims.of(last)) {
            var claim = claims.get(namespace, name);
            if (claim != null
                    && ProtectionFinalizers.isDeletionCandidate(
                            claim, ProtectionFinalizers.PVC_PROTECTION)) {
                ofClaims.queue().add(namespace);
            }
        }
    }
}
