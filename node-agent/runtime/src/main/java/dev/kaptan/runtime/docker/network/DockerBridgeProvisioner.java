package dev.kaptan.runtime.docker.network;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.helpers.time.Deadline;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.http.DockerErrorMessages;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Creates the bridge network, or accepts an existing one with the same settings. */
public final class DockerBridgeProvisioner {

    private static final Logger LOG = LoggerFactory.getLogger(DockerBridgeProvisioner.class);

    private static final String LABEL = "dev.kaptan.network";

    /** The limit on polls for a network that another agent is creating; ten seconds in total. */
    private static final Duration CREATION_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final DockerClient engine;

    private final Supplier<String> firewall;

    /**
     * @param firewall returns the engine's firewall backend; empty if it names none
     */
    public DockerBridgeProvisioner(DockerClient engine, Supplier<String> firewall) {
        this.firewall = firewall;
        this.engine = engine;
    }

    /**
     * Creates the bridge early if it is missing, because host-network Pods may listen on its
     * address. Errors are ignored until a Pod needs the bridge.
     */
    void tryCreate(NetworkSettings.SharedNetwork desired) {
        try {
            if (find(desired.name()) == null) {
                create(desired);
            }
        } catch (RuntimeException e) {
            LOG.debug("Network {} is not available yet", desired.name(), e);
        }
    }

    void ensure(NetworkSettings.SharedNetwork desired) {
        Network found = find(desired.name());
        check(desired, found == null ? createOrAwait(desired) : found);
    }

    private Network createOrAwait(NetworkSettings.SharedNetwork desired) {
        try {
            create(desired);
        } catch (DockerException e) {
            return awaitConcurrentCreation(desired, e);
        }
        Network created = find(desired.name());
        if (created == null) {
            throw failure(
                    "network %s disappeared while it was being created".formatted(desired.name()));
        }
        return created;
    }

    /**
     * Waits for the network that another agent is creating concurrently, and throws if it does not
     * appear.
     */
    private Network awaitConcurrentCreation(
            NetworkSettings.SharedNetwork desired, DockerException rejection) {
        var deadline = Deadline.in(CREATION_TIMEOUT);
        do {
            Network created = find(desired.name());
            if (created != null) {
                return created;
            }
        } while (pause(deadline));
        throw failure(
                ("network %s with subnet %s cannot be created, another network may have these"
                                + " addresses: %s")
                        .formatted(
                                desired.name(),
                                desired.clusterCidr(),
                                DockerErrorMessages.message(rejection)));
    }

    private static boolean pause(Deadline deadline) {
        try {
            return deadline.pause(POLL_INTERVAL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted while waiting for the network");
        }
    }

    /** Returns the addresses of all containers on the network, regardless of owner. */
    Set<IpAddress> addressesInUse(NetworkSettings.SharedNetwork network) {
        Network found = find(network.name());
        if (found == null || found.getContainers() == null) {
            return Set.of();
        }
        return found.getContainers().values().stream()
                .map(Network.ContainerNetworkConfig::getIpv4Address)
                .filter(address -> address != null && !address.isEmpty())
                .map(address -> IpAddress.parseIpv4(address.split("/", 2)[0]))
                .collect(Collectors.toSet());
    }

    void remove(NetworkSettings.SharedNetwork desired) {
        Network found = find(desired.name());
        if (found == null
                || found.getLabels() == null
                || !found.getLabels().containsKey(LABEL)
                || !addressesInUse(desired).isEmpty()) {
            return;
        }
        try {
            engine.removeNetworkCmd(found.getId()).exec();
        } catch (DockerException e) {
            throw failure(
                    "network %s cannot be removed: %s"
                            .formatted(desired.name(), DockerErrorMessages.message(e)));
        }
    }

    private @Nullable Network find(String name) {
        try {
            return engine.inspectNetworkCmd().withNetworkId(name).exec();
        } catch (NotFoundException e) {
            return null;
        }
    }

    private void create(NetworkSettings.SharedNetwork desired) {
        var config =
                desired.clusterCidr().ranges().stream()
                        .map(subnet ->
                                new Network.Ipam.Config()
                                        .withSubnet(subnet.toString())
                                        .withGateway(subnet.at(1).toString()))
                        .toList();
        engine.createNetworkCmd()
                .withName(desired.name())
                .withDriver("bridge")
                .withCheckDuplicate(true)
                .withEnableIpv6(config.size() > 1)
                .withIpam(new Network.Ipam().withConfig(config))
                .withLabels(Map.of(LABEL, desired.name()))
                .withOptions(options())
                .exec();
    }

    /**
     * The nftables backend has no chain for exceptions, and would drop all that is routed to Pods.
     * The service proxy's rules decide that instead.
     */
    private Map<String, String> options() {
        var mode = "com.docker.network.bridge.gateway_mode_";
        return firewall.get().startsWith("nftables")
                ? Map.of(mode + "ipv4", "nat-unprotected", mode + "ipv6", "nat-unprotected")
                : Map.of();
    }

    private static void check(NetworkSettings.SharedNetwork desired, Network found) {
        var subnets = subnets(found);
        if (!"bridge".equals(found.getDriver())
                || !desired.clusterCidr().ranges().stream()
                        .map(IpPrefix::toString)
                        .allMatch(subnets::contains)) {
            throw failure(
                    ("network %s exists with driver %s and subnet %s, but pods need driver bridge"
                                    + " and subnet %s: remove it, or name another network")
                            .formatted(
                                    desired.name(),
                                    found.getDriver(),
                                    String.join(",", subnets),
                                    desired.clusterCidr()));
        }
    }

    static List<String> subnets(Network network) {
        var configs = network.getIpam().getConfig();
        return configs == null
                ? List.of()
                : configs.stream().map(Network.Ipam.Config::getSubnet).toList();
    }

    private static ContainerRuntimeException failure(String message) {
        return ContainerRuntimeException.of(ContainerRuntimeException.Kind.NETWORK, message);
    }
}
