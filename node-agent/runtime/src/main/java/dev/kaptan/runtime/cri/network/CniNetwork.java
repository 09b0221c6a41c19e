package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.PodCidrs;

/** The network that assigns addresses to sandboxes without host networking. */
public interface CniNetwork {

    /** Sets the node's Pod CIDR; throws if it does not fit this network. */
    void setPodCidr(PodCidrs podCidr);

    /** Prepares the network for a new sandbox, or throws if the sandbox cannot be started on it. */
    void prepare(SandboxSpec spec);

    /**
     * Returns whether a sandbox's address comes from the current CNI configuration. The engine
     * loads a changed configuration with a short delay.
     */
    boolean isCurrent(String address);
}
