package dev.kaptan.scheduler.queue;

/** The number of Pods in each sub-queue, under upstream's names. */
public record QueueSizes(int active, int backoff, int unschedulable, int gated) {}
