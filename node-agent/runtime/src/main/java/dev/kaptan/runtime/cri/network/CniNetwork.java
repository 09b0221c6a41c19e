package dev.kaptan.runtime.cri.network;

import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.address.Cidr;

/** What gives addresses to sandboxes that have no share in the host's network. */
public interface CniNetwork {

    /** The node's range; throws if it does not fit this network. */
    void useRange(Cidr podCidr);

    /** Everything that the sandbox needs is there when this returns; throws if it cannot be. */
    void prepare(SandboxSpec spec);

    /**
     * Whether the engine follows the configuration: it notices changes a moment after they are
     * made.
     *
     * @param address that a sandbox got
     */
    boolean isCurrent(String address);
}
