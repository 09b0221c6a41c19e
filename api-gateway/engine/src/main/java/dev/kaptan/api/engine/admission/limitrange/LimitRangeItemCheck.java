package dev.kaptan.api.engine.admission.limitrange;

import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.quota.ResourceAmounts;

import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * What something asks for, to be compared with the bounds of one item.
 *
 * @param type of the item, as texts name it
 */
record LimitRangeItemCheck(String type, ResourceAmounts requests, ResourceAmounts limits) {

    /** Adds what breaks the item's {@code min}, {@code max} and {@code maxLimitRequestRatio}. */
    void check(ObjectNode item, Set<String> objections) {
        each(item, "min", this::least, objections);
        each(item, "max", this::most, objections);
        each(item, "maxLimitRequestRatio", this::ratio, objections);
    }

    /** The same for what has no limits. */
    void checkRequests(ObjectNode item, Set<String> objections) {
        each(item, "min", this::least, objections);
        each(item, "max", this::mostRequested, objections);
    }

    private static void each(
            ObjectNode item,
            String field,
            BiFunction<String, Quantity, String> rule,
            Set<String> objections) {
        ResourceAmounts.of(item.path(field))
                .values()
                .forEach((resource, bound) -> {
                    String objection = rule.apply(resource, bound);
                    if (!objection.isEmpty()) {
                        objections.add(objection);
                    }
                });
    }

    private String least(String resource, Quantity bound) {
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

    private String most(String resource, Quantity bound) {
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

    private String mostRequested(String resource, Quantity bound) {
        Quantity request = requests.get(resource);
        String rule = "maximum %s usage per %s is %s".formatted(resource, type, bound);
        if (request == null) {
            return rule + ".  No request is specified";
        }
        return request.compareTo(bound) > 0 ? rule + ", but request is " + request : "";
    }

    private String ratio(String resource, Quantity bound) {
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
