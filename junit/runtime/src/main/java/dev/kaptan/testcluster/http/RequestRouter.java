package dev.kaptan.testcluster.http;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.testcluster.gateway.Caller;
import dev.kaptan.testcluster.gateway.ClusterGateway;
import dev.kaptan.testcluster.node.SimulatedKubeletApi;

import org.jspecify.annotations.Nullable;

import java.security.cert.X509Certificate;
import java.util.concurrent.ExecutorService;

/** Decides which cluster a request on a port is for, and which client sent it. */
@FunctionalInterface
public interface RequestRouter {

    /**
     * Where a request goes.
     *
     * @param threads runs the request; the cluster interrupts them when it closes
     * @param path the request's path without any prefix that identifies the client
     */
    record Route(
            ClusterGateway gateway,
            SimulatedKubeletApi kubelets,
            ExecutorService threads,
            Caller caller,
            String path) {}

    /**
     * Routes a request. It must not block.
     *
     * @param certificate the client's verified certificate, or null
     * @throws ApiException if the request has no destination
     */
    Route route(String path, @Nullable X509Certificate certificate);
}
