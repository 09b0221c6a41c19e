package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Pods and what they ask for. */
record PodQuotaEvaluator() implements QuotaEvaluator {

    private static final String REQUESTS = "requests.";
    private static final String LIMITS = "limits.";
    private static final String HUGE_PAGES = "hugepages-";

    /** Resources of nodes that can be limited by requests and by limits. */
    private static final Set<String> COMPUTE = Set.of("cpu", "ephemeral-storage", "memory");

    /** Amounts that every container must name once a quota limits them; upstream adds no more. */
    private static final Set<String> DEMANDED =
            Set.of(
                    "cpu",
                    "memory",
                    "requests.cpu",
                    "requests.memory",
                    "limits.cpu",
                    "limits.memory");

    @Override
    public boolean measures(String amount) {
        return amount.equals("pods")
                || amount.equals("count/pods")
                || COMPUTE.contains(amount)
                || amount.startsWith(LIMITS) && COMPUTE.contains(amount.substring(LIMITS.length()))
                || amount.startsWith(HUGE_PAGES)
                || amount.startsWith(REQUESTS) && isRequest(amount.substring(REQUESTS.length()));
    }

    private static boolean isRequest(String resource) {
        return COMPUTE.contains(resource)
                || resource.startsWith(HUGE_PAGES)
                || isExtended(resource);
    }

    /** Whether a resource is none of Kubernetes' own, such as {@code example.com/gpu}. */
    private static boolean isExtended(String resource) {
        return resource.contains("/") && !resource.contains("kubernetes.io/");
    }

    /** A Pod that has ended, or that should have, still counts as an object. */
    @Override
    public ResourceAmounts usage(ObjectNode pod, Instant now) {
        ResourceAmounts number = ResourceAmounts.one("count/pods");
        if (PodQuotaScopes.isOver(pod, now)) {
            return number;
        }
        return number.plus(ResourceAmounts.one("pods"))
                .plus(
                        named(
                                EffectivePodResources.withOverhead(pod, "requests"),
                                EffectivePodResources.withOverhead(pod, "limits")));
    }

    /** What requests and limits are called in quotas. */
    private static ResourceAmounts named(ResourceAmounts requests, ResourceAmounts limits) {
        var values = new TreeMap<String, Quantity>();
        requests.values()
                .forEach((resource, amount) -> {
                    if (COMPUTE.contains(resource) || resource.startsWith(HUGE_PAGES)) {
                        values.put(resource, amount);
                    }
                    if (isRequest(resource)) {
                        values.put(REQUESTS + resource, amount);
                    }
                });
        limits.only(COMPUTE::contains)
                .values()
                .forEach((resource, amount) -> values.put(LIMITS + resource, amount));
        return new ResourceAmounts(values);
    }

    @Override
    public boolean changes(ObjectNode pod, ObjectNode old) {
        return PodQuotaScopes.hasDeadline(pod) != PodQuotaScopes.hasDeadline(old)
                || !EffectivePodResources.of(pod, "requests").equals(EffectivePodResources.of(old, "requests"))
                || !EffectivePodResources.of(pod, "limits").equals(EffectivePodResources.of(old, "limits"));
    }

    @Override
    public boolean isIn(QuotaScope scope, ObjectNode pod) {
        return PodQuotaScopes.isIn(scope, pod);
    }

    @Override
    public String missing(Set<String> limited, ObjectNode pod) {
        if (!Json.at(pod, "spec", "resources").isEmpty()) {
            return "";
        }
        var containers = new ArrayList<>(Json.objectsAt(pod, "spec", "containers"));
        containers.addAll(Json.objectsAt(pod, "spec", "initContainers"));
        Map<String, Set<String>> missing = new TreeMap<>();
        for (ObjectNode container : containers) {
            ResourceAmounts given =
                    named(
                            EffectivePodResources.ofContainer(container, "requests"),
                            EffectivePodResources.ofContainer(container, "limits"));
            for (String amount : limited) {
                if (DEMANDED.contains(amount) && given.get(amount) == null) {
                    missing.computeIfAbsent(amount, absent -> new TreeSet<>())
                            .add(Json.text(container, "name"));
                }
            }
        }
        return missing.isEmpty()
                ? ""
                : missing.entrySet().stream()
                        .map(each -> each.getKey() + " for: " + String.join(",", each.getValue()))
                        .collect(Collectors.joining("; ", "must specify ", ""));
    }
}
