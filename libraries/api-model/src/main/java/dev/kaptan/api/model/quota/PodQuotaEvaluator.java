package dev.kaptan.api.model.quota;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.helpers.resource.DeviceResourceNames;

import tools.jackson.databind.node.ObjectNode;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Computes the quota usage of Pods: their count, requests and limits. */
record PodQuotaEvaluator() implements QuotaEvaluator {

    private static final String REQUESTS = "requests.";
    private static final String LIMITS = "limits.";
    private static final String HUGE_PAGES = "hugepages-";

    /** The compute resources for which a quota can restrict both requests and limits. */
    private static final Set<String> COMPUTE = Set.of("cpu", "ephemeral-storage", "memory");

    /** Resources that every container must specify if a quota limits them. */
    private static final Set<String> REQUIRED_IF_LIMITED =
            Set.of(
                    "cpu",
                    "memory",
                    "requests.cpu",
                    "requests.memory",
                    "limits.cpu",
                    "limits.memory");

    @Override
    public boolean matchesResource(String amount) {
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

    /** Returns whether a resource is an extended resource, such as {@code example.com/gpu}. */
    private static boolean isExtended(String resource) {
        return (resource.contains("/") && !resource.contains("kubernetes.io/"))
                || resource.startsWith(DeviceResourceNames.CLASS_PREFIX);
    }

    /**
     * Returns the Pod's usage. A Pod that has terminated or is past its grace period uses only
     * {@code count/pods}.
     */
    @Override
    public ResourceAmounts usage(ObjectNode pod, Instant now) {
        ResourceAmounts number = ResourceAmounts.one("count/pods");
        if (PodQuotaScopes.isTerminatedOrOverdue(pod, now)) {
            return number;
        }
        return number.plus(ResourceAmounts.one("pods"))
                .plus(
                        toQuotaResources(
                                EffectivePodResources.withOverhead(pod, "requests"),
                                EffectivePodResources.withOverhead(pod, "limits")));
    }

    /** Maps requests and limits to their quota resource names. */
    private static ResourceAmounts toQuotaResources(
            ResourceAmounts requests, ResourceAmounts limits) {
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
        limits.filter(COMPUTE::contains)
                .values()
                .forEach((resource, amount) -> values.put(LIMITS + resource, amount));
        return new ResourceAmounts(values);
    }

    @Override
    public boolean mayChangeUsage(ObjectNode pod, ObjectNode old) {
        return PodQuotaScopes.hasDeadline(pod) != PodQuotaScopes.hasDeadline(old)
                || !EffectivePodResources.of(pod, "requests")
                        .equals(EffectivePodResources.of(old, "requests"))
                || !EffectivePodResources.of(pod, "limits")
                        .equals(EffectivePodResources.of(old, "limits"));
    }

    @Override
    public boolean matchesScope(QuotaScope scope, ObjectNode pod) {
        return PodQuotaScopes.matchesScope(scope, pod);
    }

    @Override
    public String missingResourcesError(Set<String> limited, ObjectNode pod) {
        if (!Json.at(pod, "spec", "resources").isEmpty()) {
            return "";
        }
        var containers = new ArrayList<>(Json.objectsAt(pod, "spec", "containers"));
        containers.addAll(Json.objectsAt(pod, "spec", "initContainers"));
        Map<String, Set<String>> missing = new TreeMap<>();
        for (ObjectNode container : containers) {
            ResourceAmounts given =
                    toQuotaResources(
                            EffectivePodResources.ofContainer(container, "requests"),
                            EffectivePodResources.ofContainer(container, "limits"));
            for (String amount : limited) {
                if (REQUIRED_IF_LIMITED.contains(amount) && given.get(amount) == null) {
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
