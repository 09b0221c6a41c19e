package dev.kaptan.controller.services;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

/** Queries on Services and Pods that the Endpoints and EndpointSlice controllers share. */
public final class ServiceEndpointRules {
    /** The label on the endpoints of a headless Service. */
    public static final String HEADLESS_LABEL = "service.kubernetes.io/headless";

    private ServiceEndpointRules() {}

    /** Returns whether the Service has a selector and is not of type ExternalName. */
    public static boolean selectsPods(Service service) {
        var selector = service.getSpec().getSelector();
        return selector != null
                && !selector.isEmpty()
                && !"ExternalName".equals(service.getSpec().getType());
    }

    /** Returns whether the Service has no cluster IP. */
    public static boolean isHeadless(Service service) {
        return "None".equals(service.getSpec().getClusterIP());
    }

    /** Returns whether not-ready Pods are also published. */
    public static boolean publishesNotReady(Service service) {
        return Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses());
    }

    /**
     * Returns the Pod's IP, or null if it has none or a loopback IP. A host-network Pod can have a
     * loopback IP, which would make the Service's whole endpoints object invalid.
     */
    public static @Nullable String endpointIp(Pod pod) {
        var ip = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
        return ip == null || ip.isEmpty() || ip.startsWith("127.") ? null : ip;
    }

    /** Returns the Pod's DNS hostname under the Service, or null. */
    public static @Nullable String hostname(Pod pod, Service service) {
        var hostname = pod.getSpec().getHostname();
        return hostname != null
                        && !hostname.isEmpty()
                        && service.getMetadata().getName().equals(pod.getSpec().getSubdomain())
                ? hostname
                : null;
    }
}
