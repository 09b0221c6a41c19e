package dev.kaptan.standalone.ports;

import dev.kaptan.standalone.supervisor.SupervisorClient;

import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;

/** Publishes the ports of a cluster without root, through its supervisor. */
record SupervisorForwarders(SupervisorClient supervisor) implements PortForwarders {
    @Override
    public Map<String, String> running() throws IOException {
        return supervisor.published().stream().collect(Collectors.toMap(key -> key, key -> key));
    }

    @Override
    public void start(PortForward forward) throws PortRefusedException, IOException {
        try {
            supervisor.publish(
                    forward.key(),
                    forward.protocol(),
                    forward.hostAddress(),
                    forward.hostPort(),
                    forward.clusterIp(),
                    forward.servicePort(),
                    forward.sourceRanges());
        } catch (IllegalArgumentException refused) {
            throw new PortRefusedException(refused);
        }
    }

    @Override
    public void remove(String id) throws IOException {
        supervisor.unpublish(id);
    }

    @Override
    public void close() {}
}
