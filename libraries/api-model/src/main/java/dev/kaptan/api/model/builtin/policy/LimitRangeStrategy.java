package dev.kaptan.api.model.builtin.policy;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.quantity.Quantity;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The strategy for LimitRanges, based on upstream's registry/core/limitrange. */
public final class LimitRangeStrategy implements KindStrategy {

    private static final String CLAIM = "PersistentVolumeClaim";
    private static final List<String> TYPES = List.of("Container", CLAIM, "Pod");

    /** Pairs of LimitRange fields in which the first value must not exceed the second. */
    private static final List<List<String>> ORDERED =
            List.of(
                    List.of("min", "max"),
                    List.of("min", "defaultRequest"),
                    List.of("defaultRequest", "max"),
                    List.of("min", "default"),
                    List.of("default", "max"),
                    List.of("defaultRequest", "default"));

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
        for (List<String> pair : ORDERED) {
            JsonNode low = item.path(pair.getFirst());
            for (var high : item.path(pair.getLast()).properties()) {
                if (low.has(high.getKey())) {
                    String least = low.path(high.getKey()).asString();
                    String most = high.getValue().asString();
                    if (Quantity.parse(least).compareTo(Quantity.parse(most)) > 0) {
                        errors.invalid(
                                "%s.%s[%s]".formatted(path, pair.getFirst(), high.getKey()),
                                least,
                                "%s value %s is greater than %s value %s"
                                        .formatted(pair.getFirst(), least, pair.getLast(), most));
                    }
                }
            }
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode range, ObjectNode old) {
        return validateCreate(range);
    }
}
