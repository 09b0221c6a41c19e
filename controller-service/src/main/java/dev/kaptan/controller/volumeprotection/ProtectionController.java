package dev.kaptan.controller.volumeprotection;

import dev.kaptan.client.cache.Handler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.connect.Pager;
import dev.kaptan.client.meta.Owners;
import dev.kaptan.client.volume.PodClaims;
import dev.kaptan.client.work.Controller;
import dev.kaptan.client.work.Outcome;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/**
 * The loop over claims, a namespace at a time, and over volumes. Before a claim goes the server is
 * asked for the namespace's Pods, once for all claims that go together.
 */
public final class ProtectionController implements ControlLoop {
    private final KubernetesClient claimsClient;
    private final DynamicClient claimsWriter;
    private final DynamicClient volumesWriter;
    private final Store<PersistentVolumeClaim> claims;
    private final Store<PersistentVolume> volumes;
    private final Store<Pod> pods;
    private final Controller<String> ofClaims;
    private final Controller<String> ofVolumes;

    public ProtectionController(ControllerContext context) {
        claimsClient = context.of("pvc-protection-controller").client();
        claimsWriter = new DynamicClient(claimsClient);
        volumesWriter = new DynamicClient(context.of("pv-protection-controller").client());
        ofClaims = context.controllers().controller("pvc_protection", 2, this::claimsOf);
        ofVolumes = context.controllers().controller("pv_protection", 2, this::volume);
        var informers = context.informers();
        claims = informers.of(PersistentVolumeClaim.class).store();
        volumes = informers.of(PersistentVolume.class).store();
        pods = informers.of(Pod.class).index(PodClaims.index()).store();
        informers.of(PersistentVolumeClaim.class).handle(Handler.onAny(this::claimChanged));
        informers.of(PersistentVolume.class).handle(Handler.onAny(this::volumeChanged));
        informers.of(Pod.class).handle(Handler.onDeleted(this::podGone));
    }

    private void claimChanged(PersistentVolumeClaim claim) {
        if (Protection.holds(claim, Protection.OF_CLAIMS) || lacks(claim, Protection.OF_CLAIMS)) {
            ofClaims.queue().add(claim.getMetadata().getNamespace());
        }
    }

    private void volumeChanged(PersistentVolume volume) {
        if (Protection.holds(volume, Protection.OF_VOLUMES)
                || lacks(volume, Protection.OF_VOLUMES)) {
            ofVolumes.queue().add(volume.getMetadata().getName());
        }
    }

    private static boolean lacks(HasMetadata object, String finalizer) {
        return !Owners.terminating(object)
                && !object.getMetadata().getFinalizers().contains(finalizer);
    }

    @Override
    public void start() {
        ofClaims.start();
        ofVolumes.start();
    }

    @Override
    public void close() {
        ofClaims.close();
        ofVolumes.close();
    }

    private Outcome claimsOf(String namespace) throws InterruptedException {
        @Nullable List<Pod> current = null;
        @Nullable KubernetesClientException failure = null;
        for (var claim : claims.inNamespace(namespace)) {
            boolean used = false;
            if (Protection.holds(claim, Protection.OF_CLAIMS)) {
                used = Protection.isUsed(claim, mirrored(claim));
                if (!used) {
                    current = current == null ? pods(namespace) : current;
                    used = Protection.isUsed(claim, current);
                }
            }
            try {
                write(claimsWriter, claim, Protection.OF_CLAIMS, used, claimPath(claim));
            } catch (KubernetesClientException refused) {
                failure = refused; // the other claims need not wait for this one
            }
        }
        if (failure != null) {
            throw failure;
        }
        return Outcome.done();
    }

    private List<Pod> mirrored(PersistentVolumeClaim claim) {
        return pods.by(PodClaims.INDEX, ObjectKey.of(claim).toString());
    }

    private List<Pod> pods(String namespace) {
        return Pager.list(options -> claimsClient.pods().inNamespace(namespace).list(options));
    }

    private static String claimPath(PersistentVolumeClaim claim) {
        var meta = claim.getMetadata();
        return "/api/v1/namespaces/%s/persistentvolumeclaims/%s"
                .formatted(meta.getNamespace(), meta.getName());
    }

    private Outcome volume(String name) throws InterruptedException {
        var volume = volumes.get(null, name);
        if (volume != null) {
            write(
                    volumesWriter,
                    volume,
                    Protection.OF_VOLUMES,
                    Protection.isUsed(volume),
                    "/api/v1/persistentvolumes/" + name);
        }
        return Outcome.done();
    }

    private static void write(
            DynamicClient client, HasMetadata object, String finalizer, boolean used, String path)
            throws InterruptedException {
        var wanted = Protection.wanted(object, finalizer, used);
        if (wanted != null) {
            var version = object.getMetadata().getResourceVersion();
            var metadata = Map.of("resourceVersion", version, "finalizers", wanted);
            client.update(path, "", client.json(Map.of("metadata", metadata)));
        }
    }

    /** A Pod that is gone may have been the last one to use a claim. */
    private void podGone(Pod last) {
        var namespace = last.getMetadata().getNamespace();
        for (var name : PodClaims.of(last)) {
            var claim = claims.get(namespace, name);
            if (claim != null && Protection.holds(claim, Protection.OF_CLAIMS)) {
                ofClaims.queue().add(namespace);
            }
        }
    }
}
