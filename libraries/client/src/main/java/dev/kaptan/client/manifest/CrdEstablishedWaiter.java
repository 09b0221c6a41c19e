package dev.kaptan.client.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.concurrent.TimeUnit;

/**
 * Waits for CRDs to become established, since their custom resources may follow in the same
 * manifest.
 */
final class CrdEstablishedWaiter {
    private static final int TIMEOUT_SECONDS = 30;

    private CrdEstablishedWaiter() {}

    /**
     * Waits until the CRD is established. Returns immediately for other kinds.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientTimeoutException after 30 s
     */
    static void awaitEstablished(KubernetesClient client, HasMetadata crd) {
        if (!crd.getKind().equals("CustomResourceDefinition")) {
            return;
        }
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(crd.getMetadata().getName())
                .waitUntilCondition(
                        now -> now != null && isEstablished(now),
                        TIMEOUT_SECONDS,
                        TimeUnit.SECONDS);
    }

    private static boolean isEstablished(CustomResourceDefinition crd) {
        return crd.getStatus() != null
                && crd.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals("Established")
                                        && each.getStatus().equals("True"));
    }
}
