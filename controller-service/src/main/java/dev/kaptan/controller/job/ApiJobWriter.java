package dev.kaptan.controller.job;

import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.controller.loop.ParallelWriteExecutor.Result;
import dev.kaptan.controller.ownership.PodControl;
import dev.kaptan.controller.ownership.PodWriteResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;

import java.net.HttpURLConnection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** Performs the Job controller's writes against the API server. */
final class ApiJobWriter implements JobWriter {
    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    /** The HTTP status returned for a finalizer patch if the Pod was recreated with another UID. */
    private static final int UNPROCESSABLE = 422;

    private final ManagerContext context;
    private final PodControl pods;

    ApiJobWriter(ManagerContext context, PodControl pods) {
        this.context = context;
        this.pods = pods;
    }

    @Override
    public PodWriteResult create(Job job, List<Pod> desired) throws InterruptedException {
        return pods.create(job, desired);
    }

    @Override
    public PodWriteResult delete(Job job, List<Pod> surplus) throws InterruptedException {
        return pods.delete(job, surplus);
    }

    @Override
    public Set<String> removeFinalizers(List<Pod> held) throws InterruptedException {
        if (held.isEmpty()) {
            return Set.of();
        }
        var patches = held.stream().<Callable<String>>map(pod -> () -> release(pod)).toList();
        var released = new HashSet<String>();
        RuntimeException failure = null;
        for (var result : context.writes().runAll(patches)) {
            switch (result) {
                case Result.Succeeded<String>(String uid) -> released.add(uid);
                case Result.Failed<String>(RuntimeException cause) -> failure = cause;
            }
        }
        if (failure != null && released.isEmpty()) {
            throw failure;
        }
        return released;
    }

    private String release(Pod pod) {
        var uid = pod.getMetadata().getUid();
        var patch =
                "{\"metadata\":{\"uid\":\"%s\",\"$deleteFromPrimitiveList/finalizers\":[\"%s\"]}}"
                        .formatted(uid, JobSnapshot.FINALIZER);
        try {
            context.client().resource(pod).patch(STRATEGIC, patch);
        } catch (KubernetesClientException rejected) {
            if (rejected.getCode() != HttpURLConnection.HTTP_NOT_FOUND
                    && rejected.getCode() != HttpURLConnection.HTTP_CONFLICT
                    && rejected.getCode() != UNPROCESSABLE) {
                throw rejected;
            }
        }
        return uid;
    }

    @Override
    public Job updateStatus(Job job) {
        return context.client().resource(job).updateStatus();
    }

    @Override
    public void recordEvent(Job job, boolean normal, String reason, String message) {
        if (normal) {
            context.events().normal(job, reason, message);
        } else {
            context.events().warning(job, reason, message);
        }
    }
}
