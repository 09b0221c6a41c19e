package dev.kaptan.api.model.validation;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Classifies and validates the names and amounts in lists of resources, such as a container's
 * limits.
 */
public final class ResourceNames {
    private static final String HUGE_PAGES = "hugepages-";
    private static final Set<String> COMPUTE = Set.of("cpu", "ephemeral-storage", "memory");
    private static final Set<String> COUNTS =
            Set.of(
                    "pods",
                    "resourcequotas",
                    "services",
                    "replicationcontrollers",
                    "secrets",
                    "configmaps",
                    "persistentvolumeclaims",
                    "services.nodeports",
                    "services.loadbalancers");

    private ResourceNames() {}

    public static boolean isHugePages(String name) {
        return name.startsWith(HUGE_PAGES);
    }

    /** Returns whether Kubernetes itself defines the resource. */
    public static boolean isNative(String name) {
        return !name.contains("/") || name.contains("kubernetes.io/");
    }

    /** Returns whether this is an extended resource, such as {@code example.com/gpu}. */
    public static boolean isExtended(String name) {
        return !isNative(name)
                && !name.startsWith("requests.")
                && NameValidation.qualifiedName("requests." + name).isEmpty();
    }

    /** Returns whether a request may be below its limit. */
    public static boolean isOvercommittable(String name) {
        return isNative(name) && !isHugePages(name);
    }

    /**
     * Returns whether this is a compute resource, with or without the prefix {@code requests.} or
     * {@code limits.}.
     */
    public static boolean isComputeQuota(String name) {
        return COMPUTE.contains(name.replaceFirst("^(requests|limits)\\.", ""));
    }

    public static boolean isStandardQuota(String name) {
        return isComputeQuota(name)
                || COUNTS.contains(name)
                || name.equals("requests.storage")
                || isHugePages(name)
                || name.startsWith("requests." + HUGE_PAGES);
    }

    /** Returns the errors of any resource name. */
    public static List<String> anyResource(String name) {
        List<String> wrong = NameValidation.qualifiedName(name);
        boolean isKnown = name.contains("/") || name.equals("storage") || isStandardQuota(name);
        return !wrong.isEmpty() || isKnown
                ? wrong
                : List.of("must be a standard resource type or fully qualified");
    }

    public static List<String> containerResource(String name) {
        if (name.contains("/")) {
            return restrict(
                    name,
                    isNative(name) || isExtended(name),
                    "doesn't follow extended resource name standard");
        }
        return restrict(
                name,
                COMPUTE.contains(name) || isHugePages(name),
                "must be a standard resource for containers");
    }

    public static List<String> quotaResource(String name) {
        return restrict(
                name,
                name.contains("/") || isStandardQuota(name),
                "must be a standard resource for quota");
    }

    private static List<String> restrict(String name, boolean isAllowed, String otherwise) {
        return isAllowed
                ? anyResource(name)
                : Stream.concat(anyResource(name).stream(), Stream.of(otherwise)).toList();
    }

    /** Validates each name of a list with a rule, and each amount. */
    public static void validateList(Field list, Function<String, List<String>> nameRule) {
        for (String name : list.keys()) {
            Field amount = list.key(name);
            amount.check(name, nameRule);
            validateAmount(name, amount);
        }
    }

    /** An amount is not negative, and whole if the resource is counted. */
    public static void validateAmount(String name, Field amount) {
        Quantity quantity = amount.quantity();
        amount.invalidIf(quantity.signum() < 0, "must be greater than or equal to 0");
        amount.invalidIf(
                !quantity.isWhole() && (COUNTS.contains(name) || isExtended(name)),
                "must be an integer");
    }

    /**
     * Returns a warning for each of the named resources whose amount is not a whole number of
     * bytes.
     */
    public static Stream<String> fractionalBytes(Field list, String... names) {
        return Stream.of(names)
                .map(list::key)
                .filter(amount -> !amount.quantity().isWhole())
                .map(amount ->
                        amount.warning(
                                "fractional byte value \"%s\" is invalid, must be an integer"
                                        .formatted(amount.text())));
    }
}
