package dev.kaptan.network.http;

import dev.kaptan.plugin.cache.ObjectKey;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.netty.util.NetUtil;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Adds ExternalName Services to the backends of another selector. A name of a Service of this
 * cluster leads to that Service's Pods, because the host's resolver does not know such names.
 */
public final class ExternalNameSelector implements BackendSelector {

    private static final Pattern SERVICE_NAME =
            Pattern.compile("([^.]+)\\.([^.]+)\\.svc(?:\\..+)?");

    private final BackendSelector pods;
    private final Function<ObjectKey, @Nullable Service> services;
    private final BooleanSupplier enabled;

    /**
     * Creates the selector.
     *
     * @param pods selects the endpoints of all other Services
     * @param enabled whether ExternalName Services are served at the moment
     */
    public ExternalNameSelector(
            BackendSelector pods,
            Function<ObjectKey, @Nullable Service> services,
            BooleanSupplier enabled) {
        this.pods = pods;
        this.services = services;
        this.enabled = enabled;
    }

    @Override
    public @Nullable BackendEndpoint choose(
            ServiceBackend serviceBackend, List<BackendEndpoint> tried) {
        if (serviceBackend.isExternal()) {
            return enabled.getAsBoolean() && tried.isEmpty()
                    ? external(
                            serviceBackend.service().name(),
                            serviceBackend.number(),
                            BackendProtocol.HTTP)
                    : null;
        }
        var service = enabled.getAsBoolean() ? services.apply(serviceBackend.service()) : null;
        if (service == null || !"ExternalName".equals(service.getSpec().getType())) {
            return pods.choose(serviceBackend, tried);
        }
        var declared = serviceBackend.portOf(service);
        int port = declared == null ? serviceBackend.number() : targetOf(declared);
        var name = service.getSpec().getExternalName();
        var host = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
        var alias = clusterService(host);
        if (alias != null) {
            return pods.choose(
                    new ServiceBackend(alias, null, port).preferring(serviceBackend.preferred()),
                    tried);
        }
        var protocol =
                BackendProtocol.ofAppProtocol(declared == null ? null : declared.getAppProtocol());
        return port == 0 || !tried.isEmpty() ? null : external(host, port, protocol);
    }

    /** The connector takes an IP address for a Pod's, so it must pass the resolver's check here. */
    private static @Nullable BackendEndpoint external(
            String host, int port, BackendProtocol protocol) {
        try {
            if (NetUtil.createInetAddressFromIpAddressString(host) != null) {
                ExternalNameResolver.SYSTEM.resolve(host, port);
            }
            return new BackendEndpoint(host, port, protocol);
        } catch (IOException _) {
            return null;
        }
    }

    /** Follows a numeric {@code targetPort}, as ingress-nginx does. */
    private static int targetOf(ServicePort port) {
        var target = port.getTargetPort() == null ? null : port.getTargetPort().getIntVal();
        return target == null || target == 0 ? port.getPort() : target;
    }

    private @Nullable ObjectKey clusterService(String host) {
        var parts = SERVICE_NAME.matcher(host);
        var key = parts.matches() ? new ObjectKey(parts.group(2), parts.group(1)) : null;
        // The host's resolver must not supply an address for a Service that is missing.
        boolean internal = host.endsWith(".svc") || host.endsWith(".svc.cluster.local");
        return key == null || (!internal && services.apply(key) == null) ? null : key;
    }
}
