package dev.kaptan.network.proxy;

import dev.kaptan.plugin.cache.ObjectKey;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** Routes Services to the Ingress and Gateway proxies of this host. */
public interface HostProxyRegistry {

    /** Returns the host's addresses on the Pod bridge, where the proxies must listen. */
    List<String> bridgeAddresses();

    /**
     * Routes a Service without endpoints to a server on this host.
     *
     * @param server null to remove the route
     */
    void serve(ObjectKey service, @Nullable HostProxyEndpoint server);

    /** Combines the registries of several IP families. */
    static HostProxyRegistry of(List<? extends HostProxyRegistry> families) {
        return new HostProxyRegistry() {
            @Override
            public List<String> bridgeAddresses() {
                return families.stream().flatMap(each -> each.bridgeAddresses().stream()).toList();
            }

            @Override
            public void serve(ObjectKey service, @Nullable HostProxyEndpoint server) {
                families.forEach(each -> each.serve(service, server));
            }
        };
    }
}
