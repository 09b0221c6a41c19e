package dev.kaptan.agent.spec;

import dev.kaptan.client.resource.ResourceLists;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CPU and memory of a container, which can be resized while it runs (KEP-1287).
 *
 * @param amounts the quantities as written in the Pod spec, keyed by {@code requests.cpu}, {@code
 *     requests.memory}, {@code limits.cpu} and {@code limits.memory}; those of the Pod (KEP-5419)
 *     have the prefix {@code pod.}
 */
public record ResizableResources(SortedMap<String, String> amounts) {

    private static final String POD = "pod.";

    public ResizableResources {
        amounts = java.util.Collections.unmodifiableSortedMap(new TreeMap<>(amounts));
    }

    public static ResizableResources of(PodContainer container) {
        var amounts = new TreeMap<String, String>();
        add(amounts, "", container.spec().getResources());
        add(amounts, POD, container.podResources());
        return new ResizableResources(amounts);
    }

    private static void add(
            Map<String, String> amounts, String prefix, @Nullable ResourceRequirements resources) {
        if (resources != null) {
            add(amounts, prefix + "requests.", resources.getRequests());
            add(amounts, prefix + "limits.", resources.getLimits());
        }
    }

    private static void add(
            Map<String, String> amounts, String prefix, @Nullable Map<String, Quantity> from) {
        for (var name : new String[] {"cpu", "memory"}) {
            var quantity = from == null ? null : from.get(name);
            if (quantity != null) {
                amounts.put(prefix + name, quantity.toString());
            }
        }
    }

    /** Parses the output of {@link #text()}. */
    public static ResizableResources parse(String text) {
        return new ResizableResources(
                Arrays.stream(text.split(","))
                        .map(part -> part.split("=", 2))
                        .filter(part -> part.length == 2)
                        .collect(
                                Collectors.toMap(
                                        part -> part[0],
                                        part -> part[1],
                                        (a, b) -> b,
                                        TreeMap::new)));
    }

    /** Returns text such as {@code limits.cpu=1,requests.cpu=500m}; empty if nothing is set. */
    public String text() {
        return amounts.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .collect(Collectors.joining(","));
    }

    /**
     * Returns whether the quantities are numerically equal, as {@code 0.1} and {@code 100m} are.
     */
    public boolean isEquivalentTo(ResizableResources other) {
        return amounts.equals(other.amounts)
                || Stream.concat(amounts.keySet().stream(), other.amounts.keySet().stream())
                        .allMatch(name -> amount(name) == other.amount(name));
    }

    /**
     * Returns whether the request or the effective limit of a resource differs.
     *
     * @param resource {@code cpu} or {@code memory}
     */
    public boolean differs(ResizableResources other, String resource) {
        return amount("requests." + resource) != other.amount("requests." + resource)
                || limit(resource) != other.limit(resource);
    }

    private long limit(String resource) {
        long own = amount("limits." + resource);
        return own >= 0 ? own : amount(POD + "limits." + resource);
    }

    /** Returns millicores or bytes, or -1 if unset. */
    private long amount(String name) {
        var text = amounts.get(name);
        if (text == null) {
            return -1;
        }
        var resource = name.substring(name.lastIndexOf('.') + 1);
        var amount = ResourceLists.resources(Map.of(resource, new Quantity(text)));
        return resource.equals("cpu") ? amount.cpuMillis() : amount.memoryBytes();
    }

    /** Returns the effective limit in bytes, or -1 if there is none. */
    public long memoryLimit() {
        return limit("memory");
    }

    /** Returns a copy of the given requirements with this record's CPU and memory. */
    public ResourceRequirements applyTo(@Nullable ResourceRequirements others) {
        return applyTo(others, "");
    }

    /** Like {@link #applyTo(ResourceRequirements)}, for the Pod-level resources. */
    public ResourceRequirements applyToPod(@Nullable ResourceRequirements others) {
        return applyTo(others, POD);
    }

    private ResourceRequirements applyTo(@Nullable ResourceRequirements others, String prefix) {
        var changed = new ResourceRequirements();
        changed.setClaims(others == null ? null : others.getClaims());
        changed.setRequests(
                with(prefix + "requests.", others == null ? null : others.getRequests()));
        changed.setLimits(with(prefix + "limits.", others == null ? null : others.getLimits()));
        return changed;
    }

    private Map<String, Quantity> with(String prefix, @Nullable Map<String, Quantity> others) {
        var all = others == null ? new HashMap<String, Quantity>() : new HashMap<>(others);
        all.remove("cpu");
        all.remove("memory");
        amounts.forEach((name, amount) -> {
            if (name.startsWith(prefix)) {
                all.put(name.substring(prefix.length()), new Quantity(amount));
            }
        });
        return all;
    }
}
