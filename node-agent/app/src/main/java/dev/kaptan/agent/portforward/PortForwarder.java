package dev.kaptan.agent.portforward;

import dev.kaptan.agent.remotecommand.ClientStreamHandler;
import dev.kaptan.runtime.PortConnection;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The connections of one client. */
public interface PortForwarder extends ClientStreamHandler {

    /** Connects with a port of the Pod that the client asked for. */
    @FunctionalInterface
    interface PortDialer {
        PortConnection open(int port);
    }

    /** Where messages for the client go; called by one thread at a time. */
    @FunctionalInterface
    interface MessageSink {
        void send(ByteBuffer message) throws IOException;
    }
}
