package dev.kaptan.controller.job;

import dev.kaptan.controller.ownership.PodWriteResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import java.util.List;
import java.util.Set;

/** Through this a look at a Job reaches the API. */
interface JobWriter {
    PodWriteResult create(Job job, List<Pod> pods) throws InterruptedException;

    PodWriteResult delete(Job job, List<Pod> pods) throws InterruptedException;

    /** Takes the Job's finalizer off Pods and returns the uids of those that have lost it. */
    Set<String> release(List<Pod> pods) throws InterruptedException;

    /** Writes the status and returns the Job as it is then. */
    Job updateStatus(Job job);

    /** Records an Event about the Job. */
    void announce(Job job, boolean normal, String reason, String message);
}
