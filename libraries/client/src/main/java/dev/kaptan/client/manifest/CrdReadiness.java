package dev.kaptan.client.manifest;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.concurrent.TimeUnit;

/** Definitions of custom resources, whose objects may follow in the same file. */
public final class CrdReadiness {
    private static final int SERVED_WITHIN_SECONDS = 30;

    private CrdReadiness() {}

    /**
     * Returns when objects of the definition can be written; at once for an object of another kind.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientTimeoutException after 30 s
     */
    public static void awaitServed(KubernetesClient client, HasMetadata definition) {
        if (!definition.getKind().equals("CustomResourceDefinition")) {
            return;
        }
        client.apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName(definition.getMetadata().getName())
                .waitUntilCondition(
                        now -> now != null && isEstablished(now),
                        SERVED_WITHIN_SECONDS,
                        TimeUnit.SECONDS);
    }

    private static boolean isEstablished(CustomResourceDefinition definition) {
        return definition.getStatus() != null
                && definition.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                each.getType().equals("Established")
                                        && each.getStatus().equals("True"));
    }
}
