package dev.kaptan.runtime.docker.network;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Network;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.address.PodCidrs;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The default bridge of an engine that only this node uses. Its subnet is the node's range ({@code
 * dockerd --bip}), so the engine assigns the addresses. Routes between nodes are configured
 * elsewhere.
 */
public final class DefaultBridgeNetwork implements DockerPodNetwork {

    private static final String NAME = "bridge";

    private final DockerClient engine;
    private final AtomicReference<@Nullable IpPrefix> range = new AtomicReference<>();
    private final AtomicBoolean checked = new AtomicBoolean();

    public DefaultBridgeNetwork(DockerClient engine) {
        this.engine = engine;
    }

    @Override
    public void setPodCidr(PodCidrs podCidrs) {
        var podCidr = podCidrs.requireIpv4();
        if (!podCidr.equals(range.getAndSet(podCidr))) {
            checked.set(false);
        }
    }

    @Override
    public NetworkAssignment reserve() {
        IpPrefix podCidr = range.get();
        if (podCidr == null) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.NETWORK, "the node has no pod CIDR yet");
        }
        if (!checked.get()) {
            check(podCidr);
            checked.set(true);
        }
        return new NetworkAssignment(NAME, null, null);
    }

    private void check(IpPrefix podCidr) {
        Network bridge = engine.inspectNetworkCmd().withNetworkId(NAME).exec();
        var subnets = DockerBridgeProvisioner.subnets(bridge);
        if (!subnets.contains(podCidr.toString())) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.NETWORK,
                    ("the engine's default bridge has subnet %s, but the node's range is %s: start"
                                    + " the engine with --bip=%s/%d, or use a shared network")
                            .formatted(
                                    String.join(",", subnets),
                                    podCidr,
                                    podCidr.gateway(),
                                    podCidr.prefix()));
        }
    }

    @Override
    public void confirm(NetworkAssignment networkAssignment) {
        // Nothing to do: Docker manages the addresses on its default bridge.
    }

    @Override
    public void release(IpAddress address) {
        // Nothing to do: Docker manages the addresses on its default bridge.
    }

    @Override
    public void invalidate() {
        checked.set(false);
    }

    /** Does nothing: the engine's default bridge is never removed. */
    @Override
    public void remove() {}
}
