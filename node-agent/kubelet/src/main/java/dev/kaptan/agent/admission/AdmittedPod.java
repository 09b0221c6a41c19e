package dev.kaptan.agent.admission;

import dev.kaptan.helpers.resource.ComputeResourceAmounts;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * A Pod that is admitted to the node.
 *
 * @param allocated its allocated resources, which may differ from its requests during a resize
 */
record AdmittedPod(Pod pod, ComputeResourceAmounts allocated) {

    /** Returns the Pod's allocated amount of a resource, which is always 1 for {@code pods}. */
    long amount(String resource) {
        return resource.equals(AdmissionPredicates.PODS) ? 1 : allocated.get(resource);
    }
}
