package dev.kaptan.client.boot;

import dev.kaptan.client.cache.InformerCaches;
import dev.kaptan.client.connect.Credentials;
import dev.kaptan.client.connect.KubernetesClientFactory;
import dev.kaptan.service.inprocess.InProcessServer;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.Interceptor;

/** How the components of a single-process cluster reach its API server and its informer caches. */
public record LocalApiServer(InProcessServer transport, InformerCaches caches) {

    /** Opens a client that presents the given credentials, without a connection. */
    public KubernetesClient open(Credentials credentials, String program, Interceptor requests) {
        return KubernetesClientFactory.open(credentials, program, requests, transport);
    }
}
