package dev.kaptan.scheduler.queue;

/** The number of Pods in each sub-queue, named as in kube-scheduler. */
public record QueueSizes(int active, int backoff, int unschedulable, int gated) {}
