package dev.kaptan.agent.admission;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * A Pod that is admitted to the node.
 *
 * @param allocated its allocated resources, which may differ from its requests during a resize
 */
record AdmittedPod(Pod pod, ComputeResourceAmounts allocated) {

    /** Every Pod uses one unit of the {@code pods} resource. */
    long amount(String resource) {
        return resource.equals(AdmissionPredicates.PODS) ? 1 : allocated.get(resource);
    }
}
