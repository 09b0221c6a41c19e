package dev.kaptan.runtime.docker.network;

import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.address.Ipv4;
import dev.kaptan.runtime.http.DockerErrors;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Network;


import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the bridge, or accepts one that is as it would have made it. */
public final class DockerBridgeProvisioner {

    private static final Logger LOG = LoggerFactory.getLogger(DockerBridgeProvisioner.class);

    private static final String LABEL = "dev.kaptan.network";

    /** Ten seconds: a busy engine takes more than one to make a network. */
    private static final int LOOKS = 100;

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final DockerClient engine;

    public DockerBridgeProvisioner(DockerClient engine) {
        this.engine = engine;
    }

    /**
     * Makes the bridge where there is none, and waits for nobody. Its own address is the node's,
     * which Pods of the host's network listen at, also before another Pod needs the bridge. That
     * Pod is told what is wrong.
     */
    void offer(NetworkSettings.SharedNetwork wanted) {
        try {
            if (find(wanted.name()) == null) {
                create(wanted);
            }
        } catch (RuntimeException e) {
            LOG.debug("network {} is not there yet", wanted.name(), e);
        }
    }

    void ensure(NetworkSettings.SharedNetwork wanted) {
        Network found = find(wanted.name());
        check(wanted, found == null ? make(wanted) : found);
    }

    private Network make(NetworkSettings.SharedNetwork wanted) {
        try {
            create(wanted);
        } catch (DockerException e) {
            return awaitOthers(wanted, e);
        }
        Network made = find(wanted.name());
        if (made == null) {
            throw failure("network %s vanished while it was made".formatted(wanted.name()));
        }
        return made;
    }

    /**
     * If several agents create the network at once, one succeeds. The subnet is taken before the
     * network is visible.
     */
    private Network awaitOthers(NetworkSettings.SharedNetwork wanted, DockerException refusal) {
        for (int i = 0; i < LOOKS; i++) {
            Network made = find(wanted.name());
            if (made != null) {
                return made;
            }
            pause();
        }
        throw failure(
                ("network %s with subnet %s cannot be made, another network may have these"
                                + " addresses: %s")
                        .formatted(wanted.name(), wanted.clusterCidr(), DockerErrors.of(refusal)));
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("interrupted while waiting for the network");
        }
    }

    /** The addresses of whatever runs on the network, whosever it is. */
    Set<Ipv4> addressesInUse(NetworkSettings.SharedNetwork network) {
        Network found = find(network.name());
        if (found == null || found.getContainers() == null) {
            return Set.of();
        }
        return found.getContainers().values().stream()
                .map(Network.ContainerNetworkConfig::getIpv4Address)
                .filter(address -> address != null && !address.isEmpty())
                .map(address -> Ipv4.parse(address.split("/", 2)[0]))
                .collect(Collectors.toSet());
    }

    void remove(NetworkSettings.SharedNetwork wanted) {
        Network found = find(wanted.name());
        if (found == null
                || found.getLabels() == null
                || !found.getLabels().containsKey(LABEL)
                || !addressesInUse(wanted).isEmpty()) {
            return;
        }
        try {
            engine.removeNetworkCmd(found.getId()).exec();
        } catch (DockerException e) {
            throw failure(
                    "network %s cannot be removed: %s".formatted(wanted.name(), DockerErrors.of(e)));
        }
    }

    private @Nullable Network find(String name) {
        try {
            return engine.inspectNetworkCmd().withNetworkId(name).exec();
        } catch (NotFoundException e) {
            return null;
        }
    }

    private void create(NetworkSettings.SharedNetwork wanted) {
        var config =
                new Network.Ipam.Config()
                        .withSubnet(wanted.clusterCidr().toString())
                        .withGateway(wanted.clusterCidr().gateway().toString());
        engine.createNetworkCmd()
                .withName(wanted.name())
                .withDriver("bridge")
                .withCheckDuplicate(true)
                .withIpam(new Network.Ipam().withConfig(config))
                .withLabels(Map.of(LABEL, wanted.name()))
                .exec();
    }

    private static void check(NetworkSettings.SharedNetwork wanted, Network found) {
        String subnet = subnet(found);
        if (!"bridge".equals(found.getDriver())
                || !wanted.clusterCidr().toString().equals(subnet)) {
            throw failure(
                    ("network %s exists with driver %s and subnet %s, but pods need driver bridge"
                                    + " and subnet %s: remove it, or name another network")
                            .formatted(
                                    wanted.name(),
                                    found.getDriver(),
                                    subnet,
                                    wanted.clusterCidr()));
        }
    }

    static @Nullable String subnet(Network network) {
        var configs = network.getIpam().getConfig();
        return configs == null || configs.isEmpty() ? null : configs.getFirst().getSubnet();
    }

    private static ContainerRuntimeException failure(String message) {
        return ContainerRuntimeException.of(ContainerRuntimeException.Kind.NETWORK, message);
    }
}
