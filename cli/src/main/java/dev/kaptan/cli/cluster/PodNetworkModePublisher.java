package dev.kaptan.cli.cluster;

import dev.kaptan.cli.api.ApiClients;
import dev.kaptan.cli.pki.ClusterPki;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.network.route.PodNetworkMode;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.jspecify.annotations.Nullable;

/** Tells all machines of a cluster how they reach each other's Pods. */
public final class PodNetworkModePublisher {

    private PodNetworkModePublisher() {}

    /**
     * Writes the mode where every machine reads it, also those that join later.
     *
     * @param mode null leaves the cluster's as it is
     * @return a line for the user where the API refuses; else empty
     */
    public static String tell(ClusterPki pki, @Nullable PodNetworkMode mode) {
        if (mode == null) {
            return "";
        }
        try (var client = ApiClients.client(pki.kubeconfig("kubeconfig"))) {
            client.namespaces().withName("kube-system").edit(found -> with(found, mode));
            return "";
        } catch (KubernetesClientException e) {
            return "  --pod-network %s does not hold yet: %s%n"
                    .formatted(mode.word(), FailureMessage.of(e));
        }
    }

    private static Namespace with(Namespace found, PodNetworkMode mode) {
        return found.edit()
                .editMetadata()
                .addToAnnotations(PodNetworkMode.ANNOTATION, mode.word())
                .endMetadata()
                .build();
    }
}
