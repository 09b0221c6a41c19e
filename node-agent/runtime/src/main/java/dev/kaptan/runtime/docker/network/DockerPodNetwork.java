package dev.kaptan.runtime.docker.network;

import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.runtime.address.PodCidrs;

/** The Docker network of sandboxes without host networking. */
public interface DockerPodNetwork {

    /** Sets the node's Pod CIDR; throws if it does not fit this network. */
    void setPodCidr(PodCidrs podCidr);

    /** Reserves the network and IP address for a new sandbox, creating the network if necessary. */
    NetworkAssignment reserve();

    /** Confirms that the engine now has a container with the assigned address. */
    void confirm(NetworkAssignment networkAssignment);

    /** Releases the address of a sandbox that was removed or never created. Idempotent. */
    void release(IpAddress address);

    /**
     * Makes the next sandbox start check that the network still exists. Called after a failed
     * start.
     */
    void invalidate();

    /** Removes the network from the engine if it was created for Pods and no container uses it. */
    void remove();
}
