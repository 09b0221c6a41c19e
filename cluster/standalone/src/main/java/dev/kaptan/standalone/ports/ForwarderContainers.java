package dev.kaptan.standalone.ports;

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
import java.io.InputStream;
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

    /** The Dockerfile sets this label to {@code node}. */
    private static final String ROLE = "dev.kaptan.role";

    private static final String OWNER = "dev.kaptan.node-container";
    private static final String FORWARD = "dev.kaptan.forward";

    /** An image that Compose built has this label, and Compose must not manage a forwarder. */
    private static final String COMPOSE_PROJECT = "com.docker.compose.project";

    /** Finds the container of this process by a file, because its host name may be anything. */
    static ForwarderContainers ofThisContainer(OuterEngine engine)
            throws IOException, InterruptedException {
        var marker = Files.createTempFile("kaptan-node", "");
        try {
            for (var candidate : list(engine, Map.of(ROLE, "node"))) {
                if (has(engine, candidate.getId(), marker)) {
                    return of(engine, candidate.getId());
                }
            }
            throw new IOException("the engine at the Docker socket does not run this container");
        } finally {
            Files.delete(marker);
        }
    }

    private static ForwarderContainers of(OuterEngine engine, String id) throws IOException {
        var self = engine.call(docker -> docker.inspectContainerCmd(id).exec());
        for (var network : self.getNetworkSettings().getNetworks().entrySet()) {
            var address = network.getValue().getIpAddress();
            if (address != null && !address.isEmpty()) {
                return new ForwarderContainers(
                        engine,
                        id,
                        self.getName().replace("/", ""),
                        self.getImageId(),
                        network.getKey(),
                        address);
            }
        }
        throw new IOException("this container has no address in a network of its own");
    }

    private static boolean has(OuterEngine engine, String container, Path file)
            throws IOException, InterruptedException {
        try {
            var test = List.of("test", "-e", file.toString());
            return engine.exec(
                            container,
                            test,
                            List.of(),
                            InputStream.nullInputStream(),
                            (bytes, stream) -> {})
                    == 0;
        } catch (ContainerRuntimeException stoppedOrPaused) {
            return false;
        }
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
     * Starts a forwarder. Docker hides the addresses of clients, so one whose source ranges exclude
     * some only holds its port.
     *
     * @throws ContainerRuntimeException for example if the host's port is in use
     */
    void start(PortForward forward) {
        var port = new ExposedPort(forward.hostPort(), InternetProtocol.parse(forward.protocol()));
        var containerName = "%s-%s-%d".formatted(name, port.getProtocol(), port.getPort());
        engine.removeContainer(containerName); // one that was created, but never started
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
                                                forward.hostAddress(), forward.hostPort()),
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
                                                COMPOSE_PROJECT,
                                                ""))
                                .withEntrypoint("/opt/kaptan/image/forwarder-entrypoint")
                                .withCmd(
                                        forward.admitsEveryClient() ? forward.protocol() : "closed",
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
}
