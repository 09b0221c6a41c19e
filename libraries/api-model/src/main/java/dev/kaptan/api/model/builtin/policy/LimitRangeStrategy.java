package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.ResourceNames;

import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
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
    public List<Cause> validateCreate(ObjectNode range) {
        var errors = new FieldErrors();
        List<ObjectNode> items = Json.objectsAt(range, "spec", "limits");
        Set<String> types = new HashSet<>();
        for (int i = 0; i < items.size(); i++) {
            String path = "spec.limits[" + i + "]";
            String type = items.get(i).path("type").asString("");
            validateType(type, path + ".type", errors);
            if (!types.add(type)) {
                errors.duplicate(path + ".type", type);
            }
            validateItem(items.get(i), type, path, errors);
        }
        return errors.causes();
    }

    private static void validateType(String type, String path, FieldErrors errors) {
        List<String> wrong = NameValidation.qualifiedName(type);
        errors.invalid(path, type, wrong);
        if (wrong.isEmpty() && !type.contains("/") && !TYPES.contains(type)) {
            errors.invalid(path, type, "must be a standard limit type or fully qualified");
        }
    }

    private static void validateItem(
            ObjectNode item, String type, String path, FieldErrors errors) {
        if (type.equals("Pod")) {
            for (String field : List.of("default", "defaultRequest")) {
                if (!item.path(field).isEmpty()) {
                    errors.forbidden(
                            path + "." + field, "may not be specified when `type` is 'Pod'");
                }
            }
        }
        if (type.equals(CLAIM)
                && !item.path("min").has("storage")
                && !item.path("max").has("storage")) {
            errors.required(
                    path + ".limits",
                    "either minimum or maximum storage value is required, but neither was"
                            + " provided");
        }
        var limits = new Field(item, path, errors);
        var names = new TreeSet<String>();
        for (String list : item.propertyNames()) {
            for (String name : limits.get(list).keys()) {
                boolean isCompute = type.equals("Pod") || type.equals("Container");
                errors.invalid(
                        limits.get(list).key(name).path(),
                        name,
                        isCompute
                                ? ResourceNames.containerResource(name)
                                : ResourceNames.anyResource(name));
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
        requireOrder(min, limit, limit, "min value %s is greater than default value %s");
        requireOrder(limit, max, limit, "default value %s is greater than max value %s");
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
            ratio.invalidIf(
                    min.isSet()
                            && max.isSet()
                            && ratio.quantity()
                                            .amount()
                                            .multiply(min.quantity().amount())
                                            .compareTo(max.quantity().amount())
                                    > 0,
                    "ratio %s is greater than max/min".formatted(ratio.text()));
        }
    }

    private static void requireOrder(Field low, Field high, Field reported, String message) {
        if (low.isSet() && high.isSet() && low.quantity().compareTo(high.quantity()) > 0) {
            reported.invalid(message.formatted(low.text(), high.text()));
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode range, ObjectNode old) {
        return validateCreate(range);
    }
}
