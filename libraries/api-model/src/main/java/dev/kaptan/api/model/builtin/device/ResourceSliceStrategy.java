package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The strategy for ResourceSlices, based on upstream's registry/resource/resourceslice. */
public final class ResourceSliceStrategy extends GenerationStrategy {
    private static final int MAX_DEVICES = 128;
    private static final int MAX_PROPERTIES = 32;
    private static final int MAX_VALUE_LENGTH = 64;

    /** The longest domain, a slash and the longest identifier. */
    private static final int MAX_NAME_LENGTH = 63 + 1 + 32;

    private static final Pattern VERSION =
            Pattern.compile(
                    "(0|[1-9]\\d*+)(\\.(0|[1-9]\\d*+)){2}(-[-.\\p{Alnum}]++)?(\\+[-.\\p{Alnum}]++)?");

    @Override
    public void validateCreate(Field slice) {
        Field spec = slice.get("spec");
        DeviceNames.validatePool(spec.get("pool", "name"));
        spec.get("pool", "resourceSliceCount").requirePositive();
        spec.get("pool", "generation")
                .requireBetween(0, Long.MAX_VALUE, "must be greater than or equal to zero");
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
    }

    /** Requires exactly one of the fields that say which nodes reach the devices. */
    private static void validateNodes(Field owner, List<String> choices) {
        List<Field> given = choices.stream().map(owner::get).filter(Field::isSet).toList();
        String one =
                choices.stream()
                        .collect(Collectors.joining("`, `", "exactly one of `", "` is required"));
        owner.requiredIf(given.isEmpty(), one);
        if (given.size() > 1) {
            owner.invalid(
                    choices.stream()
                            .filter(owner::has)
                            .collect(Collectors.joining("`, `", "{`", "`}")),
                    one + ", but multiple fields are set");
        }
        for (Field field : given) {
            if (field.value().isObject()) {
                NodeSelectorValidation.validateRequired(field);
                field.get("nodeSelectorTerms")
                        .invalidIf(
                                field.get("nodeSelectorTerms").size() > 1,
                                "must have exactly one node selector term");
            } else {
                field.invalidIf(
                        field.value().isBoolean() ? !field.flag() : field.isEmpty(),
                        "must be either unset or set to "
                                + (field.value().isBoolean() ? "true" : "a non-empty string"));
            }
        }
    }

    private static void validateProperties(Field device) {
        List<Field> maps = List.of(device.get("attributes"), device.get("capacity"));
        if (maps.stream().mapToInt(map -> map.size()).sum() > MAX_PROPERTIES) {
            device.invalidWithoutValue(
                    "the total number of attributes and capacities must not exceed "
                            + MAX_PROPERTIES);
        }
        maps.forEach(map ->
                map.keys().forEach(name -> DeviceNames.validateQualified(name, entry(map, name))));
        for (String name : device.get("attributes").keys()) {
            Field attribute = entry(device.get("attributes"), name);
            attribute.requiredIf(attribute.isEmpty(), "exactly one value must be specified");
            attribute.invalidIf(attribute.size() > 1, "exactly one value must be specified");
            attribute.get("string").limitLength(MAX_VALUE_LENGTH);
            Field version = attribute.get("version");
            version.limitLength(MAX_VALUE_LENGTH);
            version.invalidIf(
                    version.isSet() && !VERSION.matcher(version.text()).matches(),
                    "must be a string compatible with semver.org spec 2.0.0");
        }
    }

    /** The path of an error omits the middle of a name that is too long. */
    private static Field entry(Field map, String name) {
        if (name.length() <= MAX_NAME_LENGTH) {
            return map.key(name);
        }
        int tail = (MAX_NAME_LENGTH - "...".length()) / 2;
        String shown = name.substring(0, tail + 1) + "..." + name.substring(name.length() - tail);
        return map.key(name).reportedAt(map.key(shown));
    }

    @Override
    public void validateUpdate(Field slice, Field old) {
        Field spec = slice.get("spec");
        validateCreate(slice);
        Stream.of("driver", "nodeName", "pool.name")
                .map(path -> path.split("\\."))
                .forEach(path -> spec.get(path).requireUnchanged(old.get("spec").get(path)));
    }

    /** An update that changes only disabled fields increments the generation. */
    @Override
    public boolean dropsDisabledFieldsLast() {
        return true;
    }
}
