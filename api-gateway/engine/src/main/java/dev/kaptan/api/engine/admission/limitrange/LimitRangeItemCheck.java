package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.ResourceAmounts;

import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Checks resource requests and limits against the bounds of one LimitRange item.
 *
 * @param type the item's type, as used in messages
 */
record LimitRangeItemCheck(String type, ResourceAmounts requests, ResourceAmounts limits) {

    /**
     * Adds the violations of the item's {@code min}, {@code max} and {@code maxLimitRequestRatio}.
     */
    void check(ObjectNode item, Set<String> violations) {
        each(item, "min", this::checkMin, violations);
        each(item, "max", this::checkMax, violations);
        each(item, "maxLimitRequestRatio", this::checkRatio, violations);
    }

    /** Checks only the requests, for objects that have no limits. */
    void checkRequests(ObjectNode item, Set<String> violations) {
        each(item, "min", this::checkMin, violations);
        each(item, "max", this::checkMaxRequest, violations);
    }

    private static void each(
            ObjectNode item,
            String field,
            BiFunction<String, Quantity, String> rule,
            Set<String> violations) {
        ResourceAmounts.of(item.path(field))
                .values()
                .forEach((resource, bound) -> {
                    String violation = rule.apply(resource, bound);
                    if (!violation.isEmpty()) {
                        violations.add(violation);
                    }
                });
    }

    private String checkMin(String resource, Quantity bound) {
        Quantity request = requests.get(resource);
        Quantity limit = limits.get(resource);
        String rule = "minimum %s usage per %s is %s".formatted(resource, type, bound);
        if (request == null) {
            return rule + ".  No request is specified";
        }
        if (request.compareTo(bound) < 0) {
            return rule + ", but request is " + request;
        }
        return limit != null && limit.compareTo(bound) < 0 ? rule + ", but limit is " + limit : "";
    }

    private String checkMax(String resource, Quantity bound) {
        Quantity limit = limits.get(resource);
        String rule = "maximum %s usage per %s is %s".formatted(resource, type, bound);
        if (limit == null) {
            return rule + ".  No limit is specified";
        }
        if (limit.compareTo(bound) > 0) {
            return rule + ", but limit is " + limit;
        }
        Quantity request = requests.get(resource);
        return request != null && request.compareTo(bound) > 0
                ? rule + ", but request is " + request
                : "";
    }

    private String checkMaxRequest(String resource, Quantity bound) {
        Quantity request = requests.get(resource);
        String rule = "maximum %s usage per %s is %s".formatted(resource, type, bound);
        if (request == null) {
            return rule + ".  No request is specified";
        }
        return request.compareTo(bound) > 0 ? rule + ", but request is " + request : "";
    }

    private String checkRatio(String resource, Quantity bound) {
        Quantity request = requests.get(resource);
        Quantity limit = limits.get(resource);
        String rule = "%s max limit to request ratio per %s is %s".formatted(resource, type, bound);
        if (request == null || request.signum() == 0) {
            return rule + ", but no request is specified or request is 0";
        }
        if (limit == null || limit.signum() == 0) {
            return rule + ", but no limit is specified or limit is 0";
        }
        BigDecimal allowed = request.amount().multiply(bound.amount());
        if (limit.amount().compareTo(allowed) <= 0) {
            return "";
        }
        double ratio = limit.amount().doubleValue() / request.amount().doubleValue();
        return rule + ", but provided ratio is " + String.format(Locale.ROOT, "%f", ratio);
    }
}
