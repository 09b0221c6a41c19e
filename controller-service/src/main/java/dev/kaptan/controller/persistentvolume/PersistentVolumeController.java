package dev.kaptan.controller.persistentvolume;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.volume.PodVolumeClaims;
import dev.kaptan.client.volume.StorageClasses;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.directory.NodeDirectoryClient;
import dev.kaptan.controller.directory.PerNodeConcurrencyLimiter;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.StorageClass;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * Reconciles PersistentVolumeClaims and PersistentVolumes. Steps that call a node run in a separate
 * queue, so that an unresponsive node does not delay binding.
 */
public final class PersistentVolumeController implements ControlLoop {
    private static final int BINDERS = 5;
    private static final int PROVISIONERS = 16;
    private static final int MAX_CALLS_PER_NODE = 4;
    private static final Duration BUSY_RETRY_DELAY = Duration.ofSeconds(1);

    /** A work queue key for a claim or a volume. Exactly one of the fields is set. */
    private record SyncKey(@Nullable ObjectKey claim, @Nullable ObjectKey volume) {}

    private final ManagerContext context;
    private final VolumeBindingLister view;
    private final DirectoryProvisioner directories;
    private final VolumeSyncStepExecutor executor;
    private final PerNodeConcurrencyLimiter nodeLimiter =
            new PerNodeConcurrencyLimiter(MAX_CALLS_PER_NODE);
    private final Controller<SyncKey> binder;
    private final Controller<SyncKey> provisioner;

    public PersistentVolumeController(ManagerContext shared) {
        var context = shared.of("persistent-volume-binder", "persistentvolume-controller");
        this.context = context;
        var client = new DynamicClient(context.client());
        view = new VolumeBindingLister(context.informers());
        var provisioning = context.of("kaptan-volume-provisioner").client();
        var asProvisioner = new DynamicClient(provisioning);
        directories =
                new DirectoryProvisioner(
                        provisioning,
                        new NodeDirectoryClient(asProvisioner),
                        new DataSourceResolver(
                                asProvisioner,
                                context.informers().of(PersistentVolumeClaim.class).store(),
                                context.informers().of(PersistentVolume.class).store(),
                                context.informers().of(Node.class).store()),
                        context.informers().of(Node.class).store(),
                        context.events());
        executor = new VolumeSyncStepExecutor(client, directories, context.events());
        binder = context.controller("persistent_volume", BINDERS, this::objectOf, this::bind);
        provisioner =
                context.controller(
                        "volume_provisioner", PROVISIONERS, this::objectOf, this::runNodeSteps);
        addEventHandlers(context.informers());
    }

    private @Nullable HasMetadata objectOf(SyncKey key) {
        return key.claim() != null
                ? context.informers().of(PersistentVolumeClaim.class).store().get(key.claim())
                : context.informers()
                        .of(PersistentVolume.class)
                        .store()
                        .get(Objects.requireNonNull(key.volume()));
    }

    private void addEventHandlers(SharedInformers informers) {
        informers
                .of(PersistentVolumeClaim.class)
                .handle(InformerEventHandler.onAny(this::claimChanged));
        informers
                .of(PersistentVolume.class)
                .handle(InformerEventHandler.onAny(this::volumeChanged));
        informers.of(StorageClass.class).handle(InformerEventHandler.onAny(this::classChanged));
        informers.of(Pod.class).handle(new PodCreationHandler());
    }

    private void claimChanged(PersistentVolumeClaim claim) {
        enqueue(claim);
        view.reservedFor(ObjectKey.of(claim)).forEach(this::enqueue);
    }

    private void volumeChanged(PersistentVolume volume) {
        enqueue(volume);
        var holder = volume.getSpec().getClaimRef();
        if (holder != null) {
            binder.queue().add(new SyncKey(ObjectKey.of(holder), null));
        } else if (PersistentVolumePlanner.phase(volume).equals("Available")) {
            view.waitingFor(StorageClasses.of(volume)).forEach(this::enqueue);
        }
    }

    private void classChanged(StorageClass storageClass) {
        view.waitingFor(storageClass.getMetadata().getName()).forEach(this::enqueue);
        view.waitingFor("").forEach(this::enqueue);
    }

    private void enqueue(PersistentVolumeClaim claim) {
        binder.queue().add(new SyncKey(ObjectKey.of(claim), null));
    }

    private void enqueue(PersistentVolume volume) {
        binder.queue().add(new SyncKey(null, ObjectKey.of(volume)));
    }

    @Override
    public void start() {
        binder.start();
        provisioner.start();
    }

    @Override
    public void close() {
        binder.close();
        provisioner.close();
    }

    private ReconcileResult bind(SyncKey key) throws InterruptedException {
        for (var step : plan(key)) {
            if (step.callsNode()) {
                provisioner.queue().add(key);
            } else {
                var done = executor.execute(step);
            }
        }
        return ReconcileResult.done();
    }

    private ReconcileResult runNodeSteps(SyncKey key) throws InterruptedException {
        for (var step : plan(key)) {
            var pause = step.callsNode() ? executeWithNodeLimit(step) : null;
            if (pause != null) {
                return ReconcileResult.requeueAfter(pause);
            }
        }
        return ReconcileResult.done();
    }

    private @Nullable Duration executeWithNodeLimit(VolumeSyncStep step)
            throws InterruptedException {
        var node = directories.nodeOf(step);
        if (!nodeLimiter.tryAcquire(node)) {
            return BUSY_RETRY_DELAY;
        }
        try {
            return executor.execute(step);
        } finally {
            nodeLimiter.release(node);
        }
    }

    private List<VolumeSyncStep> plan(SyncKey key) {
        if (key.claim() != null) {
            var claim = view.claim(key.claim());
            return claim == null ? List.of() : PvcBindingPlanner.plan(view.of(claim));
        }
        var volume = key.volume() == null ? null : view.volume(key.volume());
        return volume == null
                ? List.of()
                : PersistentVolumePlanner.plan(volume, boundClaim(volume));
    }

    /**
     * Returns the claim that the volume's claimRef names, or null if that claim does not exist.
     * Confirms a cache miss with the API server.
     */
    private @Nullable PersistentVolumeClaim boundClaim(PersistentVolume volume) {
        var reference = volume.getSpec().getClaimRef();
        if (reference == null || reference.getUid() == null) {
            return null;
        }
        var key = ObjectKey.of(reference);
        if (key.namespace() == null || key.name().isEmpty()) {
            return null; // not a valid claim name
        }
        var known = view.claim(key);
        if (known != null && known.getMetadata().getUid().equals(reference.getUid())) {
            return known;
        }
        var current =
                context.client()
                        .persistentVolumeClaims()
                        .inNamespace(key.namespace())
                        .withName(key.name())
                        .get();
        return current != null && current.getMetadata().getUid().equals(reference.getUid())
                ? current
                : null;
    }

    /** Enqueues a new Pod's unbound claims, so that their Events list the Pod as waiting. */
    private final class PodCreationHandler implements InformerEventHandler<Pod> {
        @Override
        public void added(Pod pod) {
            for (var name : PodVolumeClaims.of(pod)) {
                var key = new ObjectKey(pod.getMetadata().getNamespace(), name);
                var claim = view.claim(key);
                if (claim != null && !PvcBindingPlanner.phase(claim).equals("Bound")) {
                    enqueue(claim);
                }
            }
        }

        @Override
        public void updated(Pod before, Pod after) {}

        @Override
        public void deleted(Pod last) {}
    }
}
