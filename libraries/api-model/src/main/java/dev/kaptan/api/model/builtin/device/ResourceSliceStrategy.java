package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.pod.NodeSelectorValidation;
import dev.kaptan.api.model.kind.GenerationStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The strategy for ResourceSlices, based on upstream's registry/resource/resourceslice. */
public final class ResourceSliceStrategy extends GenerationStrategy {
    private static final int MAX_DEVICES = 128;
    private static final int MAX_DEVICES_WITH_TAINTS_OR_COUNTERS = 64;
    private static final int MAX_TAINTS = 16;
    private static final int MAX_COUNTER_SETS = 8;
    private static final int MAX_CONSUMED_SETS = 2;
    private static final int MAX_COUNTERS = 32;
    private static final List<String> NODE_FIELDS = List.of("nodeName", "nodeSelector", "allNodes");
    private static final List<String> VALUE_TYPES =
            List.of("int", "bool", "string", "version", "ints", "bools", "strings", "versions");
    private static final int MAX_PROPERTIES = 32;
    private static final int MAX_VALUE_LENGTH = 64;

    /** The longest domain, a slash and the longest identifier. */
    private static final int MAX_NAME_LENGTH = 63 + 1 + 32;

    private static final Pattern VERSION =
            Pattern.compile(
                    "(0|[1-9]\\d*+)(\\.(0|[1-9]\\d*+)){2}(-[-.\\p{Alnum}]++)?(\\+[-.\\p{Alnum}]++)?");

    @Override
    public void validateCreate(Field slice) {
        validate(slice, Set.of());
    }

    /**
     * @param accepted the capacities of the stored devices, which are not validated again
     */
    private static void validate(Field slice, Set<List<JsonNode>> accepted) {
        Field spec = slice.get("spec");
        DeviceNames.validatePool(spec.get("pool", "name"));
        spec.get("pool", "resourceSliceCount").requirePositive();
        spec.get("pool", "generation")
                .requireBetween(0, Long.MAX_VALUE, "must be greater than or equal to zero");
        validateSliceNodes(spec);
        Field devices = spec.get("devices");
        if (devices.isSet() && spec.has("sharedCounters")) {
            spec.invalid("", "only one of `sharedCounters` or `devices` is allowed");
        }
        validateCounterSets(spec.get("sharedCounters"), "name", MAX_COUNTER_SETS);
        boolean isAdvanced =
                devices.items().stream()
                        .anyMatch(device -> device.has("taints") || device.has("consumesCounters"));
        devices.limitItems(isAdvanced ? MAX_DEVICES_WITH_TAINTS_OR_COUNTERS : MAX_DEVICES);
        devices.requireUnique(device -> device.get("name").reportedAt(device));
        for (Field device : devices.items()) {
            validateDevice(device);
            if (!accepted.contains(capacities(device))) {
                validatePolicies(device);
            }
            validateDeviceNodes(device, spec.get("perDeviceNodeSelection").flag());
        }
    }

    private static List<JsonNode> capacities(Field device) {
        return List.of(device.get("name").value(), device.get("capacity").value());
    }

    private static void validatePolicies(Field device) {
        for (String name : device.get("capacity").keys()) {
            Field capacity = entry(device.get("capacity"), name);
            if (device.get("allowMultipleAllocations").flag()) {
                CapacityPolicyValidation.validate(capacity);
            } else {
                capacity.get("requestPolicy").forbidIfSet("allowMultipleAllocations must be true");
            }
        }
    }

    private static void validateDevice(Field device) {
        validateProperties(device);
        device.get("taints").limitItems(MAX_TAINTS);
        device.get("taints").items().forEach(DeviceTaintRuleStrategy::validateTaint);
        validateCounterSets(device.get("consumesCounters"), "counterSet", MAX_CONSUMED_SETS);
        DeviceBindingValidation.validate(device);
    }

    private static void validateCounterSets(Field sets, String nameField, int max) {
        sets.limitItems(max);
        DeviceNames.requireDistinct(sets, set -> set.get(nameField).value());
        for (Field set : sets.items()) {
            set.get(nameField).checkRequired(NameValidation::dnsLabel);
            Field counters = set.get("counters");
            counters.limitItems(MAX_COUNTERS);
            counters.keys().forEach(name -> counters.check(name, NameValidation::dnsLabel));
        }
    }

    private static void validateSliceNodes(Field spec) {
        String one =
                "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is"
                        + " required";
        requireOne(
                spec,
                List.of("nodeName", "nodeSelector", "allNodes", "perDeviceNodeSelection"),
                one,
                one + ", but multiple fields are set");
        Field name = spec.get("nodeName");
        name.invalidIf(
                name.isSet() && name.isEmpty(),
                "must be either unset or set to a non-empty string");
        Field terms = spec.get("nodeSelector", "nodeSelectorTerms");
        terms.invalidIf(terms.size() > 1, "must have exactly one node selector term");
    }

    private static void validateDeviceNodes(Field device, boolean isPerDevice) {
        String condition = "`perDeviceNodeSelection` is set to true in the ResourceSlice spec";
        if (isPerDevice) {
            String one =
                    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when "
                            + condition;
            requireOne(device, NODE_FIELDS, one, one);
            device.get("nodeName")
                    .checkIfSet(name ->
                            name.isEmpty()
                                    ? List.of("must not be empty")
                                    : NameValidation.dnsSubdomain(name));
        } else if (NODE_FIELDS.stream().anyMatch(device::has)) {
            device.invalidValue(
                    "null",
                    "`nodeName`, `nodeSelector` and `allNodes` can only be set if " + condition);
        }
    }

    /** Requires exactly one of the fields that say which nodes reach the devices. */
    private static void requireOne(
            Field owner, List<String> choices, String ifNone, String ifMany) {
        List<String> given =
                choices.stream()
                        .filter(name ->
                                owner.get(name).isObject()
                                        || owner.get(name).flag()
                                        || owner.get(name).value().isString()
                                                && !owner.get(name).isEmpty())
                        .toList();
        owner.requiredIf(given.isEmpty(), ifNone);
        if (given.size() > 1) {
            owner.invalid(given.stream().collect(Collectors.joining("`, `", "{`", "`}")), ifMany);
        }
        if (owner.has("nodeSelector")) {
            NodeSelectorValidation.validateRequired(owner.get("nodeSelector"));
        }
        for (String name : choices) {
            Field flag = owner.get(name);
            flag.invalidIf(
                    flag.value().isBoolean() && !flag.flag(),
                    "must be either unset or set to true");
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
            if (attribute.size() > 1) {
                attribute.invalid(
                        VALUE_TYPES.stream()
                                .filter(attribute::has)
                                .collect(Collectors.joining(", ", "{", "}")),
                        "must specify exactly one of: `" + String.join("`, `", VALUE_TYPES) + "`");
            }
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
        validate(
                slice,
                old.get("spec", "devices").items().stream()
                        .map(ResourceSliceStrategy::capacities)
                        .collect(Collectors.toSet()));
        Stream.of("driver", "nodeName", "pool.name")
                .map(path -> path.split("\\."))
                .forEach(path -> spec.get(path).requireUnchanged(old.get("spec").get(path)));
    }

    /** An update that changes only disabled fields increments the generation. */
    @Override
    public boolean dropsDisabledFieldsLast() {
        return true;
    }

    @Override
    public List<String> warnings(ObjectNode slice, @Nullable ObjectNode old) {
        Field driver = Field.of(slice).get("spec", "driver");
        return driver.is(driver.text().toLowerCase(Locale.ROOT))
                ? List.of()
                : List.of(
                        driver.warning(
                                "driver names should be lowercase; \"%s\" contains uppercase characters"
                                        .formatted(driver.text())));
    }
}
