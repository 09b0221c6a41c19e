package dev.kaptan.network.http;

import dev.kaptan.helpers.net.IpAddress;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NetworkInterface;

/** Looks up the name of an ExternalName Service. May block. */
@FunctionalInterface
interface ExternalNameResolver {

    /**
     * Asks the host's resolver. It refuses the host's own and link-local addresses, where the API
     * server, the agent and cloud metadata services listen.
     */
    ExternalNameResolver SYSTEM =
            (name, port) -> {
                var address = InetAddress.getByName(name);
                if (address.isLoopbackAddress()
                        || address.isAnyLocalAddress()
                        || address.isLinkLocalAddress()
                        || NetworkInterface.getByInetAddress(address) != null) {
                    throw new ConnectException(name + " is an address of this host or its link");
                }
                return address;
            };

    InetAddress resolve(String name, int port) throws IOException;

    /** Returns a resolver that refuses the Pods that NetworkPolicies close to the proxy. */
    default ExternalNameResolver allowedBy(NetworkPolicyCheck policies) {
        return (name, port) -> {
            var address = resolve(name, port);
            if (!policies.allows(IpAddress.of(address).toString(), port, "")) {
                throw new ConnectException("a NetworkPolicy blocks " + name);
            }
            return address;
        };
    }
}
