package dev.kaptan.standalone.ports;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.Map;

/** Publishes the ports of a cluster in a container, through the engine that runs it. */
final class EngineForwarders implements PortForwarders {
    private final OuterEngine engine;
    private @Nullable ForwarderContainers containers;

    EngineForwarders(String dockerHost) {
        engine = new OuterEngine(dockerHost);
    }

    private ForwarderContainers containers() throws IOException, InterruptedException {
        if (containers == null) {
            containers = ForwarderContainers.ofThisContainer(engine);
        }
        return containers;
    }

    @Override
    public Map<String, String> running() throws IOException, InterruptedException {
        return containers().running();
    }

    @Override
    public void start(PortForward forward)
            throws PortRefusedException, IOException, InterruptedException {
        try {
            containers().start(forward);
        } catch (ContainerRuntimeException e) {
            throw OuterEngine.isPortInUse(e)
                    ? new PortRefusedException("another program or container uses it", e)
                    : new PortRefusedException(e);
        }
    }

    @Override
    public void remove(String id) {
        engine.removeContainer(id);
    }

    @Override
    public void close() {
        engine.close();
    }
}
