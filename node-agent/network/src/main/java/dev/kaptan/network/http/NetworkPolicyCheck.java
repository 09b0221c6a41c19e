package dev.kaptan.network.http;

/**
 * Checks NetworkPolicies for the proxy's connections to Pods. The nftables rules cannot do this,
 * because the proxy connects from the host, and traffic from the host is always allowed.
 */
@FunctionalInterface
public interface NetworkPolicyCheck {

    /**
     * Returns whether the proxy may connect to a Pod.
     *
     * @param server the Pod's IP address
     * @param namespace the namespace that chose the server, or empty if none is known. The Pod's
     *     policies must also admit it, unless it is the Pod's own.
     */
    boolean allows(String server, int port, String namespace);
}
