package dev.kaptan.cluster.memory;

import dev.kaptan.api.engine.server.InMemoryServerSettings;
import dev.kaptan.api.engine.server.authentication.CertificateAuthenticator;
import dev.kaptan.api.engine.server.exchange.BackendForwarder;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.cluster.component.Component;
import dev.kaptan.cluster.component.ComponentClients;
import dev.kaptan.controller.ControllerSettings;

import java.util.function.Function;

/**
 * Nodes that run the containers of clusters in memory, in the place of simulated ones. They serve
 * one cluster at a time, and are empty again for the next.
 */
public interface RealNodes {

    /** Returns the settings with the address, the port and the Service CIDR that Pods use. */
    InMemoryServerSettings adapt(InMemoryServerSettings settings);

    ControllerSettings.Network network();

    /** Returns the PEM text of the CA with which Pods verify the API server. */
    String rootCa();

    /** Returns what serves logs, exec and proxies. */
    BackendForwarder forwarder();

    /**
     * Returns the agents for a cluster. They are busy while a Pod is starting or terminating.
     *
     * @param api returns the handler for agents and Pods, given the verifier of their certificates
     */
    Component agents(
            ComponentClients clients, Function<CertificateAuthenticator, RequestHandler> api);
}
