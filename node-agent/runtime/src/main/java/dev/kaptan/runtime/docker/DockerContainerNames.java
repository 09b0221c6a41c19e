package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.PodIdentity;

/** Container names as dockershim chose them, familiar to users of the engine's own tools. */
final class DockerContainerNames {
    private DockerContainerNames() {}

    static String sandbox(PodIdentity pod, int attempt) {
        return container("POD", pod, attempt);
    }

    static String container(String name, PodIdentity pod, int attempt) {
        return String.join(
                "_",
                "k8s",
                name,
                pod.name(),
                pod.namespace(),
                pod.uid(),
                Integer.toString(attempt));
    }
}
