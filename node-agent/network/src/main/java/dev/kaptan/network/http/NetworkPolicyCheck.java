package dev.kaptan.network.http;

/**
 * Judges whether a request may leave its client and reach a Pod. The kernel cannot: it sees packets
 * of the host, which always pass.
 */
@FunctionalInterface
public interface NetworkPolicyCheck {

    /**
     * @param client address of who asks
     * @param server address of the Pod
     */
    boolean lets(String client, String server, int port);
}
