package dev.kaptan.agent.reference;

import dev.kaptan.agent.spec.PodContainer;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceFieldSelector;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.function.Supplier;

/** Resolves a container's requests and limits for the downward API. */
public final class ResourceFieldResolver {
    private final Supplier<Map<String, Quantity>> allocatable;

    /**
     * @param allocatable the node's current allocatable resources, used for containers without a
     *     limit
     */
    public ResourceFieldResolver(Supplier<Map<String, Quantity>> allocatable) {
        this.allocatable = allocatable;
    }

    /**
     * Returns the selected request or limit in units of the divisor, rounded up.
     *
     * @param owner the container to use if the selector names none; null for volumes
     */
    public String value(Pod pod, @Nullable PodContainer owner, ResourceFieldSelector field) {
        var container =
                field.getContainerName() == null || field.getContainerName().isEmpty()
                        ? owner
                        : PodContainer.named(pod, field.getContainerName());
        if (container == null) {
            throw PodConfigException.of("container " + field.getContainerName() + " not found");
        }
        var amount = amount(container, field.getResource());
        return amount.divide(divisor(field), 0, RoundingMode.CEILING).toPlainString();
    }

    private BigDecimal amount(PodContainer container, String resource) {
        var dot = resource.indexOf('.');
        var kind = dot < 0 ? "" : resource.substring(0, dot);
        var name = resource.substring(dot + 1);
        var found =
                switch (kind) {
                    case "limits" -> limit(container, name);
                    case "requests" -> request(container, name);
                    default -> throw PodConfigException.of("unsupported resource: " + resource);
                };
        return found == null ? BigDecimal.ZERO : Quantity.getAmountInBytes(found);
    }

    private @Nullable Quantity limit(PodContainer container, String name) {
        var limit = container.effectiveLimits().get(name);
        boolean unlimited = limit == null || Quantity.getAmountInBytes(limit).signum() == 0;
        // Huge pages are never overcommitted, so a container without a limit has none.
        return unlimited && !name.startsWith("hugepages-") ? allocatable.get().get(name) : limit;
    }

    private static @Nullable Quantity request(PodContainer container, String name) {
        var resources = container.spec().getResources();
        if (resources == null) {
            return null;
        }
        var request = resources.getRequests().get(name);
        return request == null ? resources.getLimits().get(name) : request;
    }

    private static BigDecimal divisor(ResourceFieldSelector field) {
        var divisor = field.getDivisor();
        var amount = divisor == null ? BigDecimal.ZERO : Quantity.getAmountInBytes(divisor);
        return amount.signum() == 0 ? BigDecimal.ONE : amount;
    }
}
