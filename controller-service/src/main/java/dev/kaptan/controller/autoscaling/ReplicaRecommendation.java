package dev.kaptan.controller.autoscaling;

/**
 * What a metric asks for.
 *
 * @param replicas how many
 * @param usage in thousandths, for the status: of one Pod where the target is an average
 * @param utilization in percents of the requests; 0 where it is not by them
 */
record ReplicaRecommendation(int replicas, long usage, int utilization) {}
