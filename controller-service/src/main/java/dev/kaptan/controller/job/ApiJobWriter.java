package dev.kaptan.controller.job;

import dev.kaptan.controller.loop.ControllerContext;
import dev.kaptan.controller.loop.ParallelWrites.Result;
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

/** Writes to the API server. */
final class ApiJobWriter implements JobWriter {
    private static final PatchContext STRATEGIC = PatchContext.of(PatchType.STRATEGIC_MERGE);

    /** The Pod of that name is another one now. */
    private static final int UNPROCESSABLE = 422;

    private final ControllerContext context;
    private final PodControl pods;

    ApiJobWriter(ControllerContext context, PodControl pods) {
        this.context = context;
        this.pods = pods;
    }

    @Override
    public PodWriteResult create(Job job, List<Pod> wanted) throws InterruptedException {
        return pods.create(job, wanted);
    }

    @Override
    public PodWriteResult delete(Job job, List<Pod> surplus) throws InterruptedException {
        return pods.delete(job, surplus);
    }

    @Override
    public Set<String> release(List<Pod> held) throws InterruptedException {
        if (held.isEmpty()) {
            return Set.of();
        }
        var patches = held.stream().<Callable<String>>map(pod -> () -> release(pod)).toList();
        var released = new HashSet<String>();
        RuntimeException failure = null;
        for (var result : context.writes().all(patches)) {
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
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != HttpURLConnection.HTTP_NOT_FOUND
                    && refused.getCode() != HttpURLConnection.HTTP_CONFLICT
                    && refused.getCode() != UNPROCESSABLE) {
                throw refused;
            }
        }
        return uid;
    }

    @Override
    public Job updateStatus(Job job) {
        return context.client().resource(job).updateStatus();
    }

    @Override
    public void announce(Job job, boolean normal, String reason, String message) {
        if (normal) {
            context.events().normal(job, reason, message);
        } else {
            context.events().warning(job, reason, message);
        }
    }
}
