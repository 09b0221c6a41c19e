package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

import java.util.HashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates the names of device attributes and capacities, such as {@code example.com/model}. */
final class DeviceNames {
    private static final int MAX_ID_LENGTH = 32;
    private static final int MAX_POOL_LENGTH = 253;
    private static final String IDENTIFIER = "[A-Za-z_][A-Za-z0-9_]*";

    private DeviceNames() {}

    /**
     * Validates a C identifier with an optional domain, which is reported at {@code field}.
     * Upstream does not validate a name with several slashes.
     */
    static void validateQualified(String name, Field field) {
        String[] parts = name.split("/", -1);
        if (name.isEmpty()) {
            field.required("name required");
        } else if (parts.length == 1) {
            validateIdentifier(field.with(StringNode.valueOf(name)));
        } else if (parts.length == 2) {
            field.requiredIf(parts[0].isEmpty(), "the domain must not be empty");
            VolumeSourceValidation.validateDriverName(field.with(StringNode.valueOf(parts[0])));
            field.requiredIf(parts[1].isEmpty(), "the name must not be empty");
            validateIdentifier(field.with(StringNode.valueOf(parts[1])));
        }
    }

    private static void validateIdentifier(Field id) {
        id.limitLength(MAX_ID_LENGTH);
        if (!id.text().matches(IDENTIFIER)) {
            id.wrongType(
                    id.text(),
                    "a valid C identifier must start with alphabetic character or '_', followed by"
                            + " a string of alphanumeric characters or '_' (e.g. 'my_name',  or"
                            + " 'MY_NAME',  or 'MyName', regex used for validation is '"
                            + IDENTIFIER
                            + "')");
        }
    }

    static void validateFullyQualified(Field name) {
        if (name.isSet()) {
            validateQualified(name.text(), name);
            name.invalidIf(!name.isEmpty() && !name.text().contains("/"), "must include a domain");
        }
    }

    /** Validates the name of a pool, which consists of DNS subdomains between slashes. */
    static void validatePool(Field name) {
        name.require();
        name.limitLength(MAX_POOL_LENGTH);
        if (!name.isEmpty()) {
            Stream.of(name.text().split("/", -1))
                    .forEach(part -> name.check(part, NameValidation::dnsSubdomain));
        }
    }

    /** Validates the driver, pool and name that identify a device. */
    static void validateId(Field device) {
        VolumeSourceValidation.validateDriverName(device.get("driver"));
        validatePool(device.get("pool"));
        device.get("device").check(NameValidation::dnsLabel);
    }

    static List<String> shareId(String id) {
        return id.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
                ? List.of()
                : List.of("must be a lowercase UUID in 8-4-4-4-12 format");
    }

    /** Reports each item whose key equals that of an earlier one, and shows the whole item. */
    static void requireDistinct(Field list, Function<Field, JsonNode> key) {
        var seen = new HashSet<JsonNode>();
        list.items().stream().filter(item -> !seen.add(key.apply(item))).forEach(Field::duplicate);
    }
}
