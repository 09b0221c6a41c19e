package dev.kaptan.controller.services;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Resolves a Service's ports for a Pod, because named target ports may differ between Pods. */
public final class TargetPortResolver {
    private TargetPortResolver() {}

    /**
     * A Service port resolved for a Pod.
     *
     * @param name the Service port's name; empty if the port is unnamed
     */
    public record ResolvedPort(
            String name, String protocol, int port, @Nullable String appProtocol) {}

    /** Resolves the Service's target ports for a Pod, omitting named ports that the Pod lacks. */
    public static List<ResolvedPort> resolve(Pod pod, Service service) {
        var resolved = new ArrayList<ResolvedPort>();
        for (var port : service.getSpec().getPorts()) {
            var number = number(pod, port);
            if (number != null) {
                resolved.add(
                        new ResolvedPort(
                                port.getName() == null ? "" : port.getName(),
                                protocol(port.getProtocol()),
                                number,
                                port.getAppProtocol()));
            }
        }
        return List.copyOf(resolved);
    }

    private static @Nullable Integer number(Pod pod, ServicePort port) {
        IntOrString target = port.getTargetPort();
        if (target == null) {
            return port.getPort();
        }
        if (target.getStrVal() == null) {
            return target.getIntVal() == null || target.getIntVal() == 0
                    ? port.getPort()
                    : target.getIntVal();
        }
        return containers(pod)
                .flatMap(container -> container.getPorts().stream())
                .filter(each -> target.getStrVal().equals(each.getName()))
                .filter(each -> protocol(each.getProtocol()).equals(protocol(port.getProtocol())))
                .map(each -> each.getContainerPort())
                .findFirst()
                .orElse(null);
    }

    /** Returns the Pod's regular and sidecar containers. */
    private static Stream<Container> containers(Pod pod) {
        return Stream.concat(
                pod.getSpec().getContainers().stream(),
                pod.getSpec().getInitContainers().stream()
                        .filter(each -> "Always".equals(each.getRestartPolicy())));
    }

    private static String protocol(@Nullable String protocol) {
        return protocol == null || protocol.isEmpty() ? "TCP" : protocol;
    }
}
