package dev.kaptan.controller.cronjob;

import dev.kaptan.client.cache.CacheIndex;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.meta.ObjectReferences;
import dev.kaptan.client.meta.OwnerReferences;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Reconciles CronJobs. Each is requeued for its next run rather than polled. */
public final class CronJobController implements ControlLoop {
    private static final int WORKERS = 4;

    private final ManagerContext context;
    private final Informer<CronJob> cronJobs;
    private final Informer<Job> jobs;
    private final Controller<ObjectKey> controller;
    private final ClockJumpDetector detector;

    public CronJobController(ManagerContext shared) {
        var context = shared.of("cronjob-controller");
        this.context = context;
        controller = context.controller("cronjob", WORKERS, CronJob.class, this::reconcile);
        cronJobs = context.informers().of(CronJob.class);
        jobs = context.informers().of(Job.class).index(CacheIndex.byController());
        cronJobs.handle(InformerEventHandler.onAny(this::enqueue));
        jobs.handle(new JobHandler());
        detector =
                new ClockJumpDetector(
                        context.clock(),
                        context.controllers().delayer(),
                        () -> cronJobs.store().list().forEach(this::enqueue));
    }

    private void enqueue(CronJob cronJob) {
        controller.queue().add(ObjectKey.of(cronJob));
    }

    @Override
    public void start() {
        controller.start();
        detector.start();
    }

    @Override
    public void close() {
        detector.close();
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) {
        var cronJob = cronJobs.store().get(key);
        if (cronJob == null) {
            return ReconcileResult.done();
        }
        var owned = jobsOf(cronJob);
        owned.forEach(job -> warnIfUnexpected(cronJob, job));
        var plan = CronJobPlanner.plan(cronJob, owned, context.clock().instant());

        plan.delete().forEach(job -> delete(cronJob, job));
        var status = plan.status();
        if (plan.run() != null) {
            startRun(cronJob, plan.run(), status);
        }
        if (!status.equals(cronJob.getStatus())) {
            context.client()
                    .resource(new CronJobBuilder(cronJob).withStatus(status).build())
                    .updateStatus();
        }
        // After the write, which fails if the plan was made from a stale status.
        for (var plannedEvent : plan.events()) {
            if (plannedEvent.normal()) {
                context.events().normal(cronJob, plannedEvent.reason(), plannedEvent.message());
            } else {
                context.events().warning(cronJob, plannedEvent.reason(), plannedEvent.message());
            }
        }
        return plan.requeueAfter() == null
                ? ReconcileResult.done()
                : ReconcileResult.requeueAfter(plan.requeueAfter());
    }

    /**
     * Returns the CronJob's Jobs. Active Jobs missing from the informer cache are read from the API
     * server.
     */
    private List<Job> jobsOf(CronJob cronJob) {
        var known =
                new ArrayList<>(
                        jobs.store()
                                .byIndex(CacheIndex.CONTROLLER, cronJob.getMetadata().getUid()));
        if (cronJob.getStatus() != null) {
            for (var reference : cronJob.getStatus().getActive()) {
                boolean mirrored =
                        known.stream()
                                .anyMatch(job ->
                                        job.getMetadata().getUid().equals(reference.getUid()));
                boolean named = reference.getName() != null && !reference.getName().isEmpty();
                var job = mirrored || !named ? null : read(cronJob, reference.getName());
                if (job != null && job.getMetadata().getUid().equals(reference.getUid())) {
                    known.add(job);
                }
            }
        }
        return known;
    }

    /** Reports a running Job that the status does not list, unless the cache is just behind. */
    private void warnIfUnexpected(CronJob cronJob, Job job) {
        var name = job.getMetadata().getName();
        if (!isUnlisted(cronJob, job)) {
            return;
        }
        var current = context.client().resource(cronJob).get();
        var currentJob = read(cronJob, name);
        if (current != null && currentJob != null && isUnlisted(current, currentJob)) {
            context.events()
                    .warning(
                            cronJob,
                            "UnexpectedJob",
                            "Saw a job that the controller did not create or forgot: " + name);
        }
    }

    private static boolean isUnlisted(CronJob cronJob, Job job) {
        return ScheduledJobFactory.finishedCondition(job) == null
                && (cronJob.getStatus() == null
                        || cronJob.getStatus().getActive().stream()
                                .noneMatch(
                                        each -> job.getMetadata().getUid().equals(each.getUid())));
    }

    private @Nullable Job read(CronJob cronJob, String name) {
        return context.client()
                .batch()
                .v1()
                .jobs()
                .inNamespace(cronJob.getMetadata().getNamespace())
                .withName(name)
                .get();
    }

    private void delete(CronJob cronJob, Job job) {
        context.client()
                .resource(job)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                .delete();
        context.events()
                .normal(cronJob, "SuccessfulDelete", "Deleted job " + job.getMetadata().getName());
    }

    /** Creates the Job for a run and records it in the status. */
    private void startRun(CronJob cronJob, Instant run, CronJobStatus status) {
        var job =
                create(
                        cronJob,
                        ScheduledJobFactory.build(cronJob, run, CronJobPlanner.zone(cronJob)));
        status.setLastScheduleTime(ApiTimestamps.seconds(run));
        if (job != null && ScheduledJobFactory.finishedCondition(job) == null) {
            status.getActive().add(ObjectReferences.toVersion(job));
        }
    }

    /** Creates the Job. Returns null if a Job of that name exists and has another owner. */
    private @Nullable Job create(CronJob cronJob, Job job) {
        try {
            var created = context.client().resource(job).create();
            context.events()
                    .normal(
                            cronJob,
                            "SuccessfulCreate",
                            "Created job " + job.getMetadata().getName());
            return created;
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                var existing = read(cronJob, job.getMetadata().getName());
                return existing != null && OwnerReferences.controls(cronJob, existing)
                        ? existing
                        : null;
            }
            context.events()
                    .warning(
                            cronJob,
                            "FailedCreate",
                            "Error creating job: " + FailureMessage.of(rejected));
            throw rejected;
        }
    }

    /** Enqueues the owner only when a Job is created, finishes or is deleted. */
    private final class JobHandler implements InformerEventHandler<Job> {
        @Override
        public void added(Job job) {
            enqueueOwner(job);
        }

        @Override
        public void updated(Job before, Job after) {
            if (!Objects.equals(
                    ScheduledJobFactory.finishedCondition(before),
                    ScheduledJobFactory.finishedCondition(after))) {
                enqueueOwner(after);
            }
        }

        @Override
        public void deleted(Job last) {
            enqueueOwner(last);
        }

        private void enqueueOwner(Job job) {
            var owner = OwnerReferences.controllerOf(job);
            if (owner != null && owner.getKind().equals("CronJob")) {
                controller
                        .queue()
                        .add(new ObjectKey(job.getMetadata().getNamespace(), owner.getName()));
            }
        }
    }
}
