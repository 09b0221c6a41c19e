package dev.kaptan.controller.job;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the controller knows of a running Job beyond the mirror. After a restart the streak is read
 * off the Pods that are still there.
 *
 * @param released uids of Pods that the mirror may still show with their finalizer
 * @param version the resource version of the Job that was written last, or 0
 */
record JobSyncRecord(String uid, JobBackoffRecord streak, Set<String> released, long version) {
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

    Set<String> stillShown(List<Pod> pods) {
        return pods.stream()
                .filter(JobSnapshot::hasFinalizer)
                .map(pod -> pod.getMetadata().getUid())
                .filter(released::contains)
                .collect(Collectors.toUnmodifiableSet());
    }

    JobSyncRecord after(JobSync.Result result) {
        var state = result.state();
        return new JobSyncRecord(uid, result.streak(), state.released(), version(state.job()));
    }
}
