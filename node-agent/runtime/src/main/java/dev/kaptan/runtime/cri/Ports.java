package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.PortForwardRequest;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.RuntimeFailure.Kind;
import dev.kaptan.runtime.cri.stream.StreamingServer;

/** Connections with ports in sandboxes, which the engine makes. */
final class Ports {

    private final Engine engine;
    private final StreamingServer streams;

    Ports(Engine engine, StreamingServer streams) {
        this.engine = engine;
        this.streams = streams;
    }

    PortConnection open(String sandboxId, int port) {
        var asked =
                PortForwardRequest.newBuilder().setPodSandboxId(sandboxId).addPort(port).build();
        String url = engine.runtime(Kind.NETWORK, cri -> cri.portForward(asked)).getUrl();
        return streams.connectPort(url, port);
    }
}
