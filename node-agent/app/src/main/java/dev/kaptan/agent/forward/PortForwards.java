package dev.kaptan.agent.forward;

import dev.kaptan.agent.remote.ClientStreams;
import dev.kaptan.runtime.PortConnection;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The connections of one client. */
public interface PortForwards extends ClientStreams {

    /** Connects with a port of the Pod that the client asked for. */
    @FunctionalInterface
    interface Dialer {
        PortConnection open(int port);
    }

    /** Where messages for the client go; called by one thread at a time. */
    @FunctionalInterface
    interface Sink {
        void send(ByteBuffer message) throws IOException;
    }
}
