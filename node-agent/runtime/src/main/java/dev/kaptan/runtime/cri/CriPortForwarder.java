package dev.kaptan.runtime.cri;

import dev.kaptan.cri.api.Cri.PortForwardRequest;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;
import dev.kaptan.runtime.PortConnection;
import dev.kaptan.runtime.cri.stream.StreamingServerClient;

/** Connects to sandbox ports through the engine. */
final class CriPortForwarder {

    private final CriClient criClient;
    private final StreamingServerClient streams;

    CriPortForwarder(CriClient criClient, StreamingServerClient streams) {
        this.criClient = criClient;
        this.streams = streams;
    }

    PortConnection open(String sandboxId, int port) {
        var request =
                PortForwardRequest.newBuilder().setPodSandboxId(sandboxId).addPort(port).build();
        String url = criClient.runtime(Kind.NETWORK, cri -> cri.portForward(request)).getUrl();
        return streams.connectPort(url, port);
    }
}
