package dev.kaptan.runtime.docker;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.StreamOptions;

import java.io.IOException;
import java.util.List;

/**
 * Connects to sandbox ports. The engine has no API for this, and the agent may be outside the Pod
 * network, so a relay program in the sandbox image connects and forwards the data.
 */
final class DockerPortForwarder {

    private static final List<String> RELAY = List.of("/relay");

    private final DockerExecClient execs;

    DockerPortForwarder(DockerExecClient execs) {
        this.execs = execs;
    }

    PortConnection open(String sandboxId, int port) {
        var session = execs.open(sandboxId, RELAY, new StreamOptions(true, true, false, false));
        byte high = (byte) (port >> 8);
        byte low = (byte) port;
        try {
            session.stdin().write(new byte[] {high, low, high, low});
        } catch (IOException e) {
            session.close();
            throw ContainerRuntimeException.of(
                    Kind.NETWORK, "lost the connection to a sandbox: " + e.getMessage(), e);
        }
        return new RelayPortConnection(session, sandboxId, port);
    }
}
