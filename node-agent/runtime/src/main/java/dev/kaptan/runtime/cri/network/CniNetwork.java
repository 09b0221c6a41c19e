package dev.kaptan.runtime.cri.network;

import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.runtime.SandboxSpec;

/** The network that assigns addresses to sandboxes without host networking. */
public interface CniNetwork {

    /** Sets the node's Pod CIDR; throws if it does not fit this network. */
    void setPodCidr(Ipv4Cidr podCidr);

    /** Prepares everything that the sandbox needs, or throws. */
    void prepare(SandboxSpec spec);

    /**
     * Returns whether the engine already uses the current configuration, which it picks up with a
     * short delay.
     *
     * @param address the address that a sandbox received
     */
    boolean isCurrent(String address);
}
