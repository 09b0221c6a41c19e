package dev.kaptan.controller.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.List;

/**
 * The workload that is scaled.
 *
 * @param replicas that its spec asks for
 * @param present that its status counts
 * @param selector of its Pods, as text
 * @param pods all that the selector finds
 */
record ScaleTarget(int replicas, int present, String selector, List<Pod> pods) {
    ScaleTarget {
        pods = List.copyOf(pods);
    }
}
