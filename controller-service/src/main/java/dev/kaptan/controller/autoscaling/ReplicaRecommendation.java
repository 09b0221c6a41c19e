package dev.kaptan.controller.autoscaling;

/**
 * The replica count that a metric recommends.
 *
 * @param replicas the replica count
 * @param usage the usage in milli-units for the status; per Pod if the target is an average
 * @param utilization the percentage of the requests; 0 if the target is not a utilization
 */
record ReplicaRecommendation(int replicas, long usage, int utilization) {}
