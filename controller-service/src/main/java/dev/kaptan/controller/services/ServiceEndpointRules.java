package dev.kaptan.controller.services;

import dev.kaptan.client.meta.PodIps;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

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

    /** Returns the IP families of a Service, the primary one first. */
    public static List<IpFamily> families(Service service) {
        var spec = service.getSpec();
        return spec.getIpFamilies().isEmpty()
                ? List.of(IpFamily.of(Objects.requireNonNullElse(spec.getClusterIP(), "")))
                : spec.getIpFamilies().stream().map(IpFamily::named).toList();
    }

    /**
     * Returns the Pod's IP of a family in canonical form, or null if it has none that an endpoint
     * may have. A host-network Pod can have a loopback or link-local IP, which would make the
     * Service's whole endpoints object invalid.
     */
    public static @Nullable String endpointIp(Pod pod, IpFamily family) {
        for (var ip : PodIps.of(pod)) {
            var address = IpFamily.of(ip) == family ? IpAddress.parseOrNull(ip) : null;
            if (address != null
                    && !address.loopback()
                    && !address.unspecified()
                    && !address.linkLocalUnicast()
                    && !address.linkLocalMulticast()) {
                return IpAddress.canonical(ip);
            }
        }
        return null;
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
