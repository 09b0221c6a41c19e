package dev.kaptan.standalone.run;

import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.network.route.PodNetworkMode;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

/** Publishes the Pod network mode, which determines how nodes reach each other's Pods. */
public final class PodNetworkModePublisher {

    private PodNetworkModePublisher() {}

    /**
     * Writes the mode to an annotation on the Namespace {@code kube-system}, which all nodes read.
     *
     * @param mode the mode; null keeps the current one
     * @return a message for the user if the API request fails; otherwise empty
     */
    public static String publish(KubernetesClient client, @Nullable PodNetworkMode mode) {
        if (mode == null) {
            return "";
        }
        try {
            client.namespaces().withName("kube-system").edit(found -> with(found, mode));
            return "";
        } catch (KubernetesClientException e) {
            return "  --pod-network %s is not applied yet: %s%n"
                    .formatted(mode.value(), FailureMessage.of(e));
        }
    }

    private static Namespace with(Namespace found, PodNetworkMode mode) {
        return found.edit()
                .editMetadata()
                .addToAnnotations(PodNetworkMode.ANNOTATION, mode.value())
                .endMetadata()
                .build();
    }
}
