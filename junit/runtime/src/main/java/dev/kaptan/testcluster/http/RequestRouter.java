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

    /** Where a request goes. */
    sealed interface Destination {

        /** Returns the threads that run the request. */
        ExecutorService threads();
    }

    /**
     * An API server in another process.
     *
     * @param user the user to impersonate; null to send the request as the administrator
     * @param path as for {@link Route}
     */
    record Remote(RemoteServer server, ExecutorService threads, @Nullable String user, String path)
            implements Destination {}

    /**
     * A cluster in this JVM.
     *
     * @param threads runs the request; the cluster interrupts them when it closes
     * @param path the request's path without any prefix that identifies the client
     */
    record Route(
            ClusterGateway gateway,
            SimulatedKubeletApi kubelets,
            ExecutorService threads,
            Caller caller,
            String path)
            implements Destination {}

    /**
     * Routes a request. It must not block.
     *
     * @param certificate the client's verified certificate, or null
     * @throws ApiException if the request has no destination
     */
    Destination route(String path, @Nullable X509Certificate certificate);
}
