package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.PodIdentity;

/** Container names in dockershim's format, which users of Docker's tools recognize. */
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
