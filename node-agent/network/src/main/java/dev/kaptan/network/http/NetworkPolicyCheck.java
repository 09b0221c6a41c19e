package dev.kaptan.network.http;

/**
 * Checks NetworkPolicies for a proxied request. The nftables rules cannot do this, because the
 * proxy connects from the host, and traffic from the host is always allowed.
 */
@FunctionalInterface
public interface NetworkPolicyCheck {

    /**
     * Returns whether the client may connect to the Pod.
     *
     * @param client the client's IP address
     * @param server the Pod's IP address
     */
    boolean allows(String client, String server, int port);
}
