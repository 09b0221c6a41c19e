package dev.kaptan.controller.services;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

/** What the controllers of Services ask of a Service. */
public final class ServiceEndpointRules {
    /** Marks what belongs to a Service without a cluster address. */
    public static final String HEADLESS_LABEL = "service.kubernetes.io/headless";

    private ServiceEndpointRules() {}

    /**
     * Whether a selector finds its Pods. Otherwise endpoints are managed by the user, or the
     * Service is an external name.
     */
    public static boolean selectsPods(Service service) {
        var selector = service.getSpec().getSelector();
        return selector != null
                && !selector.isEmpty()
                && !"ExternalName".equals(service.getSpec().getType());
    }

    /** Whether it has no cluster address. */
    public static boolean headless(Service service) {
        return "None".equals(service.getSpec().getClusterIP());
    }

    /** Whether Pods that are not ready are to be reached too. */
    public static boolean publishesNotReady(Service service) {
        return Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
    }

    /**
     * The address by which a Pod can be an endpoint, or null while it has none. On the host's
     * network of a machine that has no address for others a Pod has a loopback address, which no
     * endpoint may have: the API would refuse all endpoints of the Service.
     */
    public static @Nullable String address(Pod pod) {
        var ip = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
        return ip == null || ip.isEmpty() || ip.startsWith("127.") ? null : ip;
    }

    /** The host name that the Service gives a Pod in DNS, or null. */
    public static @Nullable String hostname(Pod pod, Service service) {
        var hostname = pod.getSpec().getHostname();
        return hostname != null
                        && !hostname.isEmpty()
                        && service.getMetadata().getName().equals(pod.getSpec().getSubdomain())
                ? hostname
                : null;
    }
}
