package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** The strategy for LimitRanges, based on upstream's registry/core/limitrange. */
public final class LimitRangeStrategy implements KindStrategy {

    private static final String CLAIM = "PersistentVolumeClaim";
    private static final List<String> TYPES = List.of("Container", CLAIM, "Pod");

    @Override
    public boolean generatesMissingName() {
        return true;
    }

    /**
     * Completes the limits of type Container: {@code default} falls back to {@code max}, and {@code
     * defaultRequest} falls back to {@code default} and then to {@code min}.
     */
    @Override
    public void applyDefaults(ObjectNode range) {
        for (ObjectNode item : Json.objectsAt(range, "spec", "limits")) {
            if (item.path("type").asString("").equals("Container")) {
                defaultFrom(item, "default", "max");
                defaultFrom(item, "defaultRequest", "default");
                defaultFrom(item, "defaultRequest", "min");
            }
        }
    }

    private static void defaultFrom(ObjectNode item, String target, String source) {
        for (var entry : item.path(source).properties()) {
            ObjectNode values = Json.ensureObject(item, target);
            if (!values.has(entry.getKey())) {
                values.set(entry.getKey(), entry.getValue());
            }
        }
    }

    @Override
    public void validateCreate(Field range) {
        Set<String> types = new HashSet<>();
        for (Field limits : range.get("spec", "limits").items()) {
            Field type = limits.get("type");
            type.check(LimitRangeStrategy::typeErrors);
            type.requireNew(types);
            validateItem(limits, type.text());
        }
    }

    private static List<String> typeErrors(String type) {
        List<String> wrong = NameValidation.qualifiedName(type);
        return wrong.isEmpty() && !type.contains("/") && !TYPES.contains(type)
                ? List.of("must be a standard limit type or fully qualified")
                : wrong;
    }

    private static void validateItem(Field limits, String type) {
        for (Field defaults : List.of(limits.get("default"), limits.get("defaultRequest"))) {
            defaults.forbiddenIf(
                    type.equals("Pod") && !defaults.isEmpty(),
                    "may not be specified when `type` is 'Pod'");
        }
        if (type.equals(CLAIM)
                && !limits.get("min").has("storage")
                && !limits.get("max").has("storage")) {
            limits.get("limits")
                    .required(
                            "either minimum or maximum storage value is required, but neither was"
                                    + " provided");
        }
        boolean isCompute = type.equals("Pod") || type.equals("Container");
        var names = new TreeSet<String>();
        for (String list : limits.keys()) {
            for (String name : limits.get(list).keys()) {
                limits.get(list)
                        .key(name)
                        .check(
                                name,
                                isCompute
                                        ? ResourceNames::containerResource
                                        : ResourceNames::anyResource);
                names.add(name);
            }
        }
        names.forEach(name -> validateBounds(limits, name));
    }

    private static void validateBounds(Field limits, String name) {
        Field min = limits.get("min").key(name);
        Field max = limits.get("max").key(name);
        Field limit = limits.get("default").key(name);
        Field request = limits.get("defaultRequest").key(name);
        requireOrder(min, max, min, "min value %s is greater than max value %s");
        requireOrder(
                min, request, request, "min value %s is greater than default request value %s");
        requireOrder(
                request, max, request, "default request value %s is greater than max value %s");
        requireOrder(
                request,
                limit,
                request,
                "default request value %s is greater than default limit value %s");
        requireOrder(
                min, limit, min.reportedAt(limit), "min value %s is greater than default value %s");
        requireOrder(
                limit, max, max.reportedAt(limit), "default value %s is greater than max value %s");
        if (!ResourceNames.isOvercommittable(name)) {
            requireOrder(
                    limit,
                    request,
                    request,
                    "default value %s must equal to defaultRequest value %s");
        }
        Field ratio = limits.get("maxLimitRequestRatio").key(name);
        if (ratio.isSet()) {
            ratio.invalidIf(
                    ratio.quantity().compareTo(Quantity.of(1)) < 0,
                    "ratio %s is less than 1".formatted(ratio.text()));
            BigDecimal low = min.quantity().amount();
            BigDecimal high = max.quantity().amount();
            ratio.invalidIf(
                    min.isSet()
                            && max.isSet()
                            && ratio.quantity()
                                            .amount()
                                            .multiply(low.abs())
                                            .compareTo(low.signum() < 0 ? high.negate() : high)
                                    > 0,
                    String.format(
                            Locale.ROOT,
                            "ratio %s is greater than max/min = %f",
                            ratio.text(),
                            high.doubleValue() / low.doubleValue()));
        }
    }

    private static void requireOrder(Field low, Field high, Field reported, String message) {
        if (low.isSet() && high.isSet() && low.quantity().compareTo(high.quantity()) > 0) {
            reported.invalid(message.formatted(low.text(), high.text()));
        }
    }
}
