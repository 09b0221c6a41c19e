package dev.kaptan.controller.job;

import dev.kaptan.controller.ownership.PodWriteResult;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;

import java.util.List;
import java.util.Set;

/** The API writes that a Job sync performs. */
interface JobWriter {
    PodWriteResult create(Job job, List<Pod> pods) throws InterruptedException;

    PodWriteResult delete(Job job, List<Pod> pods) throws InterruptedException;

    /** Removes the tracking finalizer from Pods, and returns the UIDs for which that succeeded. */
    Set<String> removeFinalizers(List<Pod> pods) throws InterruptedException;

    /** Writes the status and returns the updated Job. */
    Job updateStatus(Job job);

    /** Records an Event about the Job. */
    void recordEvent(Job job, boolean normal, String reason, String message);
}
