package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The controller's in-memory state for a running Job. After a restart, the backoff is rebuilt from
 * the remaining Pods.
 *
 * @param released the UIDs of Pods whose finalizer was removed but may still be in the informer
 *     cache
 * @param version the resourceVersion of the last Job write, or 0
 */
record JobSyncRecord(String uid, JobBackoffRecord backoff, Set<String> released, long version) {
    JobSyncRecord {
        released = Set.copyOf(released);
    }

    static JobSyncRecord of(@Nullable JobSyncRecord known, Job job) {
        var uid = job.getMetadata().getUid();
        return known != null && known.uid.equals(uid)
                ? known
                : new JobSyncRecord(uid, JobBackoffRecord.NONE, Set.of(), 0);
    }

    boolean isNewerThan(Job job) {
        return version > version(job);
    }

    private static long version(Job job) {
        return Long.parseUnsignedLong(job.getMetadata().getResourceVersion());
    }

    Set<String> releasedButCached(List<Pod> pods) {
        return pods.stream()
                .filter(JobSnapshot::hasFinalizer)
                .map(pod -> pod.getMetadata().getUid())
                .filter(released::contains)
                .collect(Collectors.toUnmodifiableSet());
    }

    JobSyncRecord after(JobSync.Result result) {
        var state = result.state();
        return new JobSyncRecord(uid, result.backoff(), state.released(), version(state.job()));
    }
}
