package dev.kaptan.agent.portforward;

import dev.kaptan.agent.remotecommand.ClientStreamHandler;
import dev.kaptan.runtime.PortConnection;

/** Handles the forwarded connections of one client. */
public interface PortForwarder extends ClientStreamHandler {

    /** Connects to a port of the requested Pod. */
    @FunctionalInterface
    interface PortDialer {
        PortConnection open(int port);
    }
}
