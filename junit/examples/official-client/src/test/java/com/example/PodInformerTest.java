package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.kaptan.junit.ClusterConnection;
import dev.kaptan.junit.Kaptan;
import dev.kaptan.junit.KaptanTest;
import dev.kaptan.junit.Manifests;

import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodList;
import io.kubernetes.client.util.generic.GenericKubernetesApi;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

@KaptanTest
class PodInformerTest {

    @Test
    void anInformerSeesThePodsOfTheTest(
            Kaptan cluster, ApiClient client, ClusterConnection connection)
            throws InterruptedException {
        var informers = new SharedInformerFactory(client);
        var pods =
                new GenericKubernetesApi<>(V1Pod.class, V1PodList.class, "", "v1", "pods", client);
        var added = new CountDownLatch(3);
        informers
                .sharedIndexInformerFor(pods, V1Pod.class, 0, connection.namespace())
                .addEventHandler(
                        new ResourceEventHandler<>() {
                            @Override
                            public void onAdd(V1Pod pod) {
                                added.countDown();
                            }

                            @Override
                            public void onUpdate(V1Pod before, V1Pod after) {}

                            @Override
                            public void onDelete(V1Pod pod, boolean finalStateUnknown) {}
                        });
        informers.startAllRegisteredInformers();
        try {
            cluster.apply("web.yaml", connection.namespace());
            assertTrue(added.await(1, TimeUnit.MINUTES));
        } finally {
            informers.stopAllRegisteredInformers();
        }
    }

    @Test
    @Manifests("web.yaml")
    void theDefaultClientReadsRunningPodsAndNodes(Kaptan cluster, ClusterConnection connection)
            throws ApiException {
        cluster.awaitIdle();
        var api = new CoreV1Api();
        var pods =
                api.listNamespacedPod(connection.namespace())
                        .fieldSelector("status.phase=Running")
                        .execute();
        assertEquals(3, pods.getItems().size());
        assertEquals(1, api.listNode().execute().getItems().size());
    }
}
