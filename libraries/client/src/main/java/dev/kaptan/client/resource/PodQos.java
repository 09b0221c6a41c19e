package dev.kaptan.client.resource;

import dev.kaptan.helpers.resource.QosClass;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Map;
import java.util.stream.Stream;

/** Computes the QoS class of a Pod. */
public final class PodQos {
    private record TypedRequirements(@Nullable ResourceRequirements resources)
            implements QosClass.Requirements {
        @Override
        public BigDecimal request(String resource) {
            return amount(resources == null ? null : resources.getRequests(), resource);
        }

        @Override
        public BigDecimal limit(String resource) {
            return amount(resources == null ? null : resources.getLimits(), resource);
        }

        private static BigDecimal amount(@Nullable Map<String, Quantity> list, String resource) {
            var quantity = list == null ? null : list.get(resource);
            return quantity == null ? BigDecimal.ZERO : quantity.getNumericalAmount();
        }
    }

    private PodQos() {}

    public static QosClass of(Pod pod) {
        var spec = pod.getSpec();
        return QosClass.of(
                decidesAlone(spec.getResources(), pod.getStatus())
                        ? new TypedRequirements(spec.getResources())
                        : null,
                Stream.concat(spec.getContainers().stream(), spec.getInitContainers().stream())
                        .<QosClass.Requirements>map(
                                each -> new TypedRequirements(each.getResources()))
                        .toList());
    }

    private static boolean decidesAlone(
            @Nullable ResourceRequirements podLevel, @Nullable PodStatus status) {
        return podLevel != null
                && QosClass.decidesAlone(
                        !podLevel.getRequests().isEmpty() || !podLevel.getLimits().isEmpty(),
                        status == null ? null : status.getQosClass());
    }
}
