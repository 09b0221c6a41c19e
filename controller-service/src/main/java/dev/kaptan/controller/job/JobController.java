package dev.kaptan.controller.job;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.ownership.OwnedPodTracker;
import dev.kaptan.controller.ownership.PodEventMessages;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reconciles Jobs. A finished Job causes no work until it changes. */
public final class JobController implements ControlLoop {
    private static final int WORKERS = 8;

    /**
     * The {@code spec.managedBy} value that selects this controller, which is the default
     * (KEP-4368).
     */
    private static final String CONTROLLER_NAME = "kubernetes.io/job-controller";

    /** Indexes Pods with the tracking finalizer by the key of their owning Job, if any. */
    private static final CacheIndex<Pod> TRACKED_PODS_BY_JOB =
            new CacheIndex<>(
                    "held by a Job",
                    pod ->
                            JobSnapshot.hasFinalizer(pod)
                                    ? List.of(jobKeyOf(pod).toString())
                                    : List.of());

    private final ManagerContext context;
    private final Informer<Job> jobs;
    private final Informer<Pod> allPods;
    private final OwnedPodTracker<Job> pods;
    private final ApiJobWriter writes;
    private final Controller<ObjectKey> controller;
    private final Map<ObjectKey, JobSyncRecord> syncRecords = new ConcurrentHashMap<>();

    public JobController(ManagerContext shared) {
        var context = shared.of("job-controller");
        this.context = context;
        controller = context.controller("job", WORKERS, Job.class, this::reconcile);
        jobs = context.informers().of(Job.class);
        allPods = context.informers().of(Pod.class).index(TRACKED_PODS_BY_JOB);
        pods =
                new OwnedPodTracker<>(
                        context,
                        new OwnedPodTracker.OwnerKind<>(
                                Job.class,
                                job -> job.getSpec().getSelector(),
                                JobSnapshot.FINALIZER,
                                PodEventMessages.DEFAULT),
                        controller.queue());
        writes = new ApiJobWriter(context, pods.writer());
        jobs.handle(InformerEventHandler.onAny(job -> controller.queue().add(ObjectKey.of(job))));
        allPods.handle(
                InformerEventHandler.onAny(pod -> {
                    if (JobSnapshot.hasFinalizer(pod)
                            && OwnerReferences.controllerOf(pod) == null) {
                        controller.queue().add(jobKeyOf(pod));
                    }
                }));
    }

    /**
     * Returns the key of the Job that should count the Pod; the name is empty if the Pod has no
     * owner.
     */
    private static ObjectKey jobKeyOf(Pod pod) {
        var owner = OwnerReferences.controllerOf(pod);
        return new ObjectKey(
                pod.getMetadata().getNamespace(), owner == null ? "" : owner.getName());
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) throws InterruptedException {
        var job = jobs.store().get(key);
        releaseOrphanedPods(key, job == null ? "" : job.getMetadata().getUid());
        if (job == null) {
            pods.removeExpectations(key);
            syncRecords.remove(key);
            return ReconcileResult.done();
        }
        if (JobConditions.terminalCondition(job) != null || !isManagedHere(job)) {
            syncRecords.remove(key);
            return ReconcileResult.done();
        }
        return syncJob(key, job);
    }

    private static boolean isManagedHere(Job job) {
        var manager = job.getSpec().getManagedBy();
        return manager == null || manager.equals(CONTROLLER_NAME);
    }

    /**
     * Removes the tracking finalizer from Pods whose Job no longer exists, so that they can be
     * deleted.
     */
    private void releaseOrphanedPods(ObjectKey key, String uid) throws InterruptedException {
        var orphans =
                allPods.store().byIndex(TRACKED_PODS_BY_JOB.name(), key.toString()).stream()
                        .filter(pod -> {
                            var owner = OwnerReferences.controllerOf(pod);
                            return owner == null || !owner.getUid().equals(uid);
                        })
                        .toList();
        writes.removeFinalizers(orphans);
    }

    private ReconcileResult syncJob(ObjectKey key, Job job) throws InterruptedException {
        var syncRecord = JobSyncRecord.of(syncRecords.get(key), job);
        if (syncRecord.isNewerThan(job)) {
            // Skip the sync: the cached Job predates the last write, whose watch event will enqueue
            // it again.
            return ReconcileResult.done();
        }
        boolean settled = pods.expectationsSatisfied(key);
        var owned = pods.claim(job);
        var state =
                new JobSnapshot(
                        job,
                        owned,
                        syncRecord.releasedButCached(owned),
                        settled,
                        context.clock().instant());
        var result =
                new JobSync(state, syncRecord.backoff(), writes, context.release().get()).sync();
        syncRecords.put(key, syncRecord.after(result));
        if (result.failure() != null) {
            throw result.failure();
        }
        var again = result.requeueAfter();
        return again == null ? ReconcileResult.done() : ReconcileResult.requeueAfter(again);
    }
}
