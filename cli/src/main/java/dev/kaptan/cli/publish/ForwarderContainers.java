package dev.kaptan.cli.publish;

import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.OuterEngine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The containers that publish a node container's ports, one for each port, because Docker cannot
 * add a port to a container. They share the node container's processes, so they end with it, and
 * the engine then removes them.
 *
 * @param node the node container's ID
 * @param name the node container's name
 * @param address the node container's address in the network
 */
record ForwarderContainers(
        OuterEngine engine,
        String node,
        String name,
        String image,
        String network,
        String address) {

    static final String HOST_ADDRESS = "127.0.0.1";

    /** The Dockerfile sets this label to {@code node}. */
    private static final String ROLE = "dev.kaptan.role";

    private static final String OWNER = "dev.kaptan.node-container";
    private static final String FORWARD = "dev.kaptan.forward";
    private static final String SHARED_NETWORK = "container:";

    /** Finds the container of this process, whose host name may be another container's. */
    static ForwarderContainers ofThisContainer(OuterEngine engine) {
        var self = engine.call(docker -> docker.inspectContainerCmd(ownId(engine)).exec());
        var mode = String.valueOf(self.getHostConfig().getNetworkMode());
        var holder =
                mode.startsWith(SHARED_NETWORK)
                        ? engine.call(docker ->
                                docker.inspectContainerCmd(mode.substring(SHARED_NETWORK.length()))
                                        .exec())
                        : self;
        var network = holder.getNetworkSettings().getNetworks().entrySet().iterator().next();
        return new ForwarderContainers(
                engine,
                self.getId(),
                self.getName().replace("/", ""),
                self.getImageId(),
                network.getKey(),
                String.valueOf(network.getValue().getIpAddress()));
    }

    private static String ownId(OuterEngine engine) {
        try {
            var marker = Files.createTempFile("kaptan-node", "");
            try {
                return list(engine, Map.of(ROLE, "node")).stream()
                        .map(Container::getId)
                        .filter(id -> has(engine, id, marker))
                        .findFirst()
                        .orElseThrow(() ->
                                ContainerRuntimeException.of(
                                        ContainerRuntimeException.Kind.OTHER,
                                        "the engine at the Docker socket does not run this"
                                                + " container"));
            } finally {
                Files.delete(marker);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean has(OuterEngine engine, String container, Path file) {
        return engine.callIfPresent(docker ->
                docker.copyArchiveFromContainerCmd(container, file.toString()).exec())
                != null;
    }

    private static List<Container> list(OuterEngine engine, Map<String, String> labels) {
        return engine.call(docker -> docker.listContainersCmd().withLabelFilter(labels).exec());
    }

    /** Returns the IDs of the running forwarders by their {@link PortForward#key}. */
    Map<String, String> running() {
        return list(engine, Map.of(OWNER, node)).stream()
                .collect(
                        Collectors.toMap(
                                each -> each.getLabels().getOrDefault(FORWARD, ""),
                                Container::getId,
                                (a, b) -> a));
    }

    /**
     * Starts a forwarder.
     *
     * @throws ContainerRuntimeException for example if the host's port is in use
     */
    void start(PortForward forward) {
        var port = new ExposedPort(forward.hostPort(), InternetProtocol.parse(forward.protocol()));
        var containerName = "%s-%s-%d".formatted(name, port.getProtocol(), port.getPort());
        remove(containerName); // one that was created, but never started
        var host =
                HostConfig.newHostConfig()
                        .withAutoRemove(true)
                        .withPidMode("container:" + node)
                        .withNetworkMode(network)
                        .withCapAdd(Capability.NET_ADMIN)
                        .withTmpFs(Map.of("/data", "")) // in place of the image's volume
                        .withPortBindings(
                                new PortBinding(
                                        Ports.Binding.bindIpAndPort(
                                                HOST_ADDRESS, forward.hostPort()),
                                        port));
        var id =
                engine.call(docker ->
                        docker.createContainerCmd(image)
                                .withName(containerName)
                                .withLabels(
                                        Map.of(
                                                ROLE,
                                                "forwarder",
                                                OWNER,
                                                node,
                                                FORWARD,
                                                forward.key(),
                                                "com.docker.compose.project",
                                                ""))
                                .withEntrypoint("/opt/kaptan/image/forwarder-entrypoint")
                                .withCmd(
                                        forward.protocol(),
                                        String.valueOf(forward.hostPort()),
                                        address,
                                        forward.clusterIp(),
                                        String.valueOf(forward.servicePort()))
                                .withExposedPorts(port)
                                .withHostConfig(host)
                                .exec()
                                .getId());
        engine.call(docker -> docker.startContainerCmd(id).exec());
    }

    void remove(String container) {
        engine.callIfPresent(docker -> docker.removeContainerCmd(container).withForce(true).exec());
    }
}
