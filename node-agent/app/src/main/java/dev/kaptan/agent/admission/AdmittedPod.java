package dev.kaptan.agent.admission;

import dev.kaptan.agent.spec.ResourceAmounts;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * A Pod that has its place on the node.
 *
 * @param given what it may use, which may differ from what it asks for while it is resized
 */
record AdmittedPod(Pod pod, ResourceAmounts given) {

    /** Of {@code pods} every Pod takes one. */
    long amount(String resource) {
        return resource.equals(AdmissionPredicates.PODS) ? 1 : given.of(resource);
    }
}
