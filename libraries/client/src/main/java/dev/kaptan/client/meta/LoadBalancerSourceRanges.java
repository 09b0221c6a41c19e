package dev.kaptan.client.meta;

import io.fabric8.kubernetes.api.model.Service;

import java.util.List;
import java.util.stream.Stream;

/** Reads the clients that a LoadBalancer admits, as upstream's cloud providers do. */
public final class LoadBalancerSourceRanges {

    private static final String ANNOTATION =
            "service.beta.kubernetes.io/load-balancer-source-ranges";

    private LoadBalancerSourceRanges() {}

    /** Returns the CIDRs of the field, or else those of the annotation. None admits all. */
    public static List<String> of(Service service) {
        var field = service.getSpec().getLoadBalancerSourceRanges();
        var annotations = service.getMetadata().getAnnotations();
        var annotation = annotations == null ? "" : annotations.getOrDefault(ANNOTATION, "");
        return (field == null || field.isEmpty()
                        ? Stream.of(annotation.split(","))
                        : field.stream())
                .map(String::strip)
                .filter(range -> !range.isEmpty())
                .toList();
    }
}
