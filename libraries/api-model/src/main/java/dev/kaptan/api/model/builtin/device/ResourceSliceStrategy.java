package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The strategy for ResourceSlices, based on upstream's registry/resource/resourceslice. */
public final class ResourceSliceStrategy extends GenerationStrategy {
    private static final int MAX_DEVICES = 128;
    private static final int MAX_PROPERTIES = 32;
    private static final int MAX_VALUE_LENGTH = 64;
    private static final Pattern VERSION =
            Pattern.compile(
                    "(0|[1-9]\\d*+)(\\.(0|[1-9]\\d*+)){2}(-[-.\\p{Alnum}]++)?(\\+[-.\\p{Alnum}]++)?");

    @Override
    public List<Cause> validateCreate(ObjectNode slice) {
        Field spec = Field.of(slice).get("spec");
        spec.get("pool", "resourceSliceCount").requirePositive();
        spec.get("pool", "generation").requireNonNegative();
        validateNodes(
                spec, List.of("nodeName", "nodeSelector", "allNodes", "perDeviceNodeSelection"));
        Field devices = spec.get("devices");
        devices.limitItems(MAX_DEVICES);
        devices.requireUnique(device -> device.get("name"));
        for (Field device : devices.items()) {
            validateProperties(device);
            if (spec.get("perDeviceNodeSelection").flag()) {
                validateNodes(device, List.of("nodeName", "nodeSelector", "allNodes"));
            }
        }
        return spec.causes();
    }

    /** Requires exactly one of the fields that say which nodes reach the devices. */
    private static void validateNodes(Field owner, List<String> choices) {
        List<Field> given = choices.stream().map(owner::get).filter(Field::isSet).toList();
        if (given.size() != 1) {
            owner.errors()
                    .invalidWithoutValue(
                            owner.path(),
                            choices.stream()
                                    .collect(
                                            Collectors.joining(
                                                    "`, `", "exactly one of `", "` is required")));
        }
        for (Field field : given) {
            if (field.value().isObject()) {
                NodeSelectorValidation.validateRequired(
                        field.value(), field.path(), field.errors());
                field.get("nodeSelectorTerms")
                        .invalidIf(
                                field.get("nodeSelectorTerms").value().size() > 1,
                                "must have exactly one node selector term");
            } else {
                field.invalidIf(
                        field.value().isBoolean() ? !field.flag() : field.isEmpty(),
                        "must be unset instead of false or empty");
            }
        }
    }

    private static void validateProperties(Field device) {
        List<Field> maps = List.of(device.get("attributes"), device.get("capacity"));
        if (maps.stream().mapToInt(map -> map.value().size()).sum() > MAX_PROPERTIES) {
            device.errors()
                    .invalidWithoutValue(
                            device.path(),
                            "the total number of attributes and capacities must not exceed "
                                    + MAX_PROPERTIES);
        }
        maps.forEach(map ->
                map.keys()
                        .forEach(name ->
                                device.errors()
                                        .invalid(
                                                map.key(name).path(),
                                                name,
                                                DeviceNames.qualified(name))));
        for (String name : device.get("attributes").keys()) {
            Field attribute = device.get("attributes").key(name);
            attribute.invalidIf(
                    attribute.value().size() != 1, "exactly one value must be specified");
            attribute.get("string").limitLength(MAX_VALUE_LENGTH);
            Field version = attribute.get("version");
            version.limitLength(MAX_VALUE_LENGTH);
            version.invalidIf(
                    version.isSet() && !VERSION.matcher(version.text()).matches(),
                    "must be a string compatible with semver.org spec 2.0.0");
        }
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode slice, ObjectNode old) {
        Field spec = Field.of(slice).get("spec");
        spec.errors().addAll(validateCreate(slice));
        Stream.of("driver", "nodeName", "pool.name")
                .map(path -> path.split("\\."))
                .forEach(path ->
                        spec.get(path).requireUnchanged(Field.of(old).get("spec").get(path)));
        return spec.causes();
    }
}
