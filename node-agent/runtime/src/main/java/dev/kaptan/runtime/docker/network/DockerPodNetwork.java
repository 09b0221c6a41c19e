package dev.kaptan.runtime.docker.network;

import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.address.Ipv4;

/** Where sandboxes that have no share in the host's network live. */
public interface DockerPodNetwork {

    /** The node's range; throws if it does not fit this network. */
    void useRange(Cidr podCidr);

    /** A place for one more sandbox; the network is there when this returns. */
    NetworkAssignment reserve();

    /** The engine knows a container with the placement's address now. */
    void settle(NetworkAssignment placement);

    /** The sandbox is gone, or never came to be. Idempotent. */
    void release(Ipv4 address);

    /** Makes the next start check the network again, after a sandbox has failed to start. */
    void invalidate();

    /** Removes the network from the engine if it was made for Pods and no container uses it. */
    void remove();
}
