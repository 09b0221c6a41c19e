package dev.kaptan.controller.ttlafterfinished;

import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.job.JobConditions;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** Requeues each finished Job that has a TTL until the TTL expires, and then deletes it. */
public final class TtlAfterFinishedController implements ControlLoop {
    private static final int WORKERS = 2;

    private final ManagerContext context;
    private final Informer<Job> jobs;
    private final Controller<ObjectKey> controller;

    public TtlAfterFinishedController(ManagerContext shared) {
        var context = shared.of("ttl-after-finished-controller");
        this.context = context;
        controller = context.controller("ttlafterfinished", WORKERS, Job.class, this::reconcile);
        jobs = context.informers().of(Job.class);
        jobs.handle(InformerEventHandler.onAny(this::enqueueIfExpiring));
    }

    private void enqueueIfExpiring(Job job) {
        if (expiry(job) != null) {
            controller.queue().add(ObjectKey.of(job));
        }
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var job = jobs.store().get(key);
        var end = job == null ? null : expiry(job);
        if (job == null || end == null) {
            return ReconcileResult.done();
        }
        var now = context.clock().instant();
        if (end.isAfter(now)) {
            return ReconcileResult.requeueAfter(Duration.between(now, end));
        }
        // Read the Job from the API server, because a user may have just extended its TTL.
        var fresh = context.client().resource(job).get();
        if (fresh != null
                && fresh.getMetadata().getUid().equals(job.getMetadata().getUid())
                && Objects.equals(expiry(fresh), end)) {
            context.client()
                    .resource(fresh)
                    .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                    .delete();
        }
        return ReconcileResult.done();
    }

    /** Returns when the Job should be deleted, or null. */
    static @Nullable Instant expiry(Job job) {
        Integer seconds = job.getSpec().getTtlSecondsAfterFinished();
        var last = JobConditions.terminalCondition(job);
        if (seconds == null || last == null || OwnerReferences.isTerminating(job)) {
            return null;
        }
        var finished = ApiTimestamps.parse(last.getLastTransitionTime());
        return finished == null ? null : finished.plusSeconds(seconds);
    }
}
