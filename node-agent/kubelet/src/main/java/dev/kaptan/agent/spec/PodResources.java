package dev.kaptan.agent.spec;

import dev.kaptan.client.resource.PodRequests;
import dev.kaptan.client.resource.ResourceLists;
import dev.kaptan.helpers.resource.ComputeResourceAmounts;
import dev.kaptan.helpers.resource.PodResourceSum;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/**
 * The resources of a Pod as a whole, including its overhead (KEP-2837).
 *
 * @param limits CPU and memory; 0 if neither the Pod nor every one of its containers has that limit
 */
public record PodResources(ComputeResourceAmounts requests, ComputeResourceAmounts limits) {

    public static PodResources of(Pod pod) {
        return new PodResources(
                PodRequests.of(pod),
                new ComputeResourceAmounts(
                        limit(pod.getSpec(), "cpu"), limit(pod.getSpec(), "memory"), 0, Map.of()));
    }

    private static long limit(PodSpec spec, String resource) {
        long limit = limit(spec.getResources(), resource);
        if (limit == 0) {
            var sum = new PodResourceSum<Long>(0L, PodResources::plus, Math::max);
            spec.getInitContainers()
                    .forEach(each ->
                            sum.addInitContainer(
                                    bound(each.getResources(), resource), each.getRestartPolicy()));
            spec.getContainers()
                    .forEach(each -> sum.addContainer(bound(each.getResources(), resource)));
            limit = sum.total();
        }
        limit = plus(limit, ResourceLists.resources(spec.getOverhead()).get(resource));
        return limit == Long.MAX_VALUE ? 0 : limit;
    }

    private static long limit(@Nullable ResourceRequirements resources, String resource) {
        return resources == null ? 0 : ResourceLists.resources(resources.getLimits()).get(resource);
    }

    /** Returns a container's limit, or the largest number if it has none. */
    private static long bound(@Nullable ResourceRequirements resources, String resource) {
        long limit = limit(resources, resource);
        return limit == 0 ? Long.MAX_VALUE : limit;
    }

    private static long plus(long one, long other) {
        return one + other < 0 ? Long.MAX_VALUE : one + other;
    }

    /** Returns the value of {@code status.allocatedResources}. */
    public Map<String, Quantity> allocated() {
        return quantities(requests);
    }

    /** Returns the value of {@code status.resources}. */
    public ResourceRequirements requirements() {
        var cpuAndMemory =
                new ComputeResourceAmounts(
                        requests.cpuMillis(), requests.memoryBytes(), 0, Map.of());
        return new ResourceRequirementsBuilder()
                .withRequests(quantities(cpuAndMemory))
                .withLimits(quantities(limits))
                .build();
    }

    private static Map<String, Quantity> quantities(ComputeResourceAmounts amounts) {
        long cpu = amounts.cpuMillis();
        var all = new HashMap<String, Quantity>();
        all.put("cpu", new Quantity(cpu % 1000 == 0 ? Long.toString(cpu / 1000) : cpu + "m"));
        all.put("memory", bytes(amounts.memoryBytes()));
        all.put("ephemeral-storage", bytes(amounts.ephemeralBytes()));
        amounts.extended()
                .forEach((name, amount) ->
                        all.put(
                                name,
                                name.startsWith("hugepages-")
                                        ? bytes(amount)
                                        : new Quantity(amount.toString())));
        all.values().removeIf(quantity -> quantity.getNumericalAmount().signum() == 0);
        return all;
    }

    private static Quantity bytes(long amount) {
        return new Quantity(
                amount % 1024 == 0
                        ? QuantityFormatter.binary(amount)
                        : QuantityFormatter.decimal(amount));
    }
}
