package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;

/**
 * The workload that an autoscaler scales.
 *
 * @param replicas the replicas in its spec
 * @param statusReplicas the replicas in its status
 * @param selector its Pod selector, as text
 * @param pods the Pods that match the selector
 */
record ScaleTarget(int replicas, int statusReplicas, String selector, List<Pod> pods) {
    ScaleTarget {
        pods = List.copyOf(pods);
    }
}
