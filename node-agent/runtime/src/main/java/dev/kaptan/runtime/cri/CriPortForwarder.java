package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.PortForwardRequest;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;

/** Connections with ports in sandboxes, which the engine makes. */
final class CriPortForwarder {

    private final CriClient engine;
    private final StreamingServerClient streams;

    CriPortForwarder(CriClient engine, StreamingServerClient streams) {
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
