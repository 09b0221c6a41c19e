package dev.kaptan.agent.admission;

import dev.kaptan.agent.spec.Amounts;

import io.fabric8.kubernetes.api.model.Pod;

/**
 * A Pod that has its place on the node.
 *
 * @param given what it may use, which may differ from what it asks for while it is resized
 */
record Resident(Pod pod, Amounts given) {

    /** Of {@code pods} every Pod takes one. */
    long amount(String resource) {
        return resource.equals(Obstacles.PODS) ? 1 : given.of(resource);
    }
}
