package dev.kaptan.controller.job;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.ObjectKey;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.client.workqueue.ReconcileResult;
import dev.kaptan.controller.loop.ControlLoop;
import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.ownership.OwnedPods;
import dev.kaptan.controller.ownership.PodEventMessages;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The loop over Jobs. A finished Job costs nothing until it changes. */
public final class JobController implements ControlLoop {
    private static final int WORKERS = 8;

    /** Who runs the Jobs that name nobody else in {@code managedBy} (KEP-4368). */
    private static final String OWN_NAME = "kubernetes.io/job-controller";

    /** Pods that wait to be counted, by the key of the Job that they name, or of none. */
    private static final CacheIndex<Pod> HELD =
            new CacheIndex<>(
                    "held by a Job",
                    pod ->
                            JobSnapshot.hasFinalizer(pod)
                                    ? List.of(holder(pod).toString())
                                    : List.of());

    private final ControllerContext context;
    private final Informer<Job> jobs;
    private final Informer<Pod> allPods;
    private final OwnedPods<Job> pods;
    private final ApiJobWriter writes;
    private final Controller<ObjectKey> controller;
    private final Map<ObjectKey, JobSyncRecord> memories = new ConcurrentHashMap<>();

    public JobController(ControllerContext shared) {
        var context = shared.of("job-controller");
        this.context = context;
        controller = context.controllers().controller("job", WORKERS, this::reconcile);
        jobs = context.informers().of(Job.class);
        allPods = context.informers().of(Pod.class).index(HELD);
        pods =
                new OwnedPods<>(
                        context,
                        new OwnedPods.OwnerKind<>(
                                Job.class,
                                job -> job.getSpec().getSelector(),
                                JobSnapshot.FINALIZER,
                                PodEventMessages.USUAL),
                        controller.queue());
        writes = new ApiJobWriter(context, pods.writer());
        jobs.handle(InformerEventHandler.onAny(job -> controller.queue().add(ObjectKey.of(job))));
        allPods.handle(
                InformerEventHandler.onAny(pod -> {
                    if (JobSnapshot.hasFinalizer(pod) && OwnerReferences.controllerOf(pod) == null) {
                        controller.queue().add(holder(pod));
                    }
                }));
    }

    /** The key of the Job that should count the Pod; its name is empty without an owner. */
    private static ObjectKey holder(Pod pod) {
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
        letStrangersGo(key, job == null ? "" : job.getMetadata().getUid());
        if (job == null) {
            pods.forget(key);
            memories.remove(key);
            return ReconcileResult.done();
        }
        if (JobConditions.last(job) != null || !ours(job)) {
            memories.remove(key);
            return ReconcileResult.done();
        }
        return look(key, job);
    }

    private static boolean ours(Job job) {
        var manager = job.getSpec().getManagedBy();
        return manager == null || manager.equals(OWN_NAME);
    }

    /** Pods of a Job that is gone would otherwise wait for ever to be counted. */
    private void letStrangersGo(ObjectKey key, String uid) throws InterruptedException {
        var strangers =
                allPods.store().by(HELD.name(), key.toString()).stream()
                        .filter(pod -> {
                            var owner = OwnerReferences.controllerOf(pod);
                            return owner == null || !owner.getUid().equals(uid);
                        })
                        .toList();
        writes.release(strangers);
    }

    private ReconcileResult look(ObjectKey key, Job job) throws InterruptedException {
        var memory = JobSyncRecord.of(memories.get(key), job);
        if (memory.isNewerThan(job)) {
            // The mirror will show what was written last, and wake this key again.
            return ReconcileResult.done();
        }
        boolean settled = pods.settled(key);
        var owned = pods.claim(job);
        var state =
                new JobSnapshot(
                        job, owned, memory.stillShown(owned), settled, context.clock().instant());
        var result = new JobSync(state, memory.streak(), writes).look();
        memories.put(key, memory.after(result));
        if (result.failure() != null) {
            throw result.failure();
        }
        var again = result.lookAgain();
        return again == null ? ReconcileResult.done() : ReconcileResult.again(again);
    }
}
