package dev.kaptan.testcontainers;

import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.utility.DockerImageName;

/**
 * Publishes a port for a Service, because Docker cannot add ports to a running container. It
 * forwards to a relay in the cluster's container, from where the cluster IP is reachable.
 */
final class ServicePortForwarder extends GenericContainer<ServicePortForwarder> {

    /** Above the node ports and the kernel's ephemeral ports. */
    private static final int FIRST_RELAY_PORT = 61000;

    /** {@code -t} keeps a half-closed connection open. */
    private static final String RELAY =
            "socat -t 3600 TCP4-LISTEN:%d,fork,reuseaddr,nodelay TCP4:%s,nodelay";

    private static final String AWAIT_LISTENER =
            "until ss -Hltn 'sport = %d' | grep -q .; do sleep 0.02; done";

    private final KaptanContainer cluster;
    private final String address;
    private final int port;

    /**
     * @param address the cluster IP and port
     * @param index the number of forwarders that the cluster already has
     */
    ServicePortForwarder(
            DockerImageName image, KaptanContainer cluster, String address, int index) {
        super(image);
        this.cluster = cluster;
        this.address = address;
        this.port = FIRST_RELAY_PORT + index;
    }

    @Override
    protected void configure() {
        var awaitListener = AWAIT_LISTENER.formatted(port);
        cluster.run(
                "sh",
                "-c",
                "setsid -f "
                        + RELAY.formatted(port, address)
                        + " >/dev/null 2>&1; "
                        + awaitListener);
        var network =
                cluster.getContainerInfo()
                        .getNetworkSettings()
                        .getNetworks()
                        .entrySet()
                        .iterator()
                        .next();
        setNetworkMode(network.getKey());
        addExposedPort(port);
        withCreateContainerCmdModifier(create -> create.withEntrypoint("tini", "--"));
        setCommand(RELAY.formatted(port, network.getValue().getIpAddress() + ":" + port));
        // Waiting for the port would open a connection to the user's Pod.
        waitingFor(Wait.forSuccessfulCommand(awaitListener));
    }
}
