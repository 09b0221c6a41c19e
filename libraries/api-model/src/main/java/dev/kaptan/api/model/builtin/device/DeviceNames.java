package dev.kaptan.api.model.builtin.device;

import dev.kaptan.api.model.builtin.claim.VolumeSourceValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Validates the names of device attributes and capacities, such as {@code example.com/model}. */
final class DeviceNames {
    private static final int MAX_ID_LENGTH = 32;
    private static final int MAX_DOMAIN_LENGTH = 63;

    private DeviceNames() {}

    /** Returns the errors of a C identifier with an optional domain. */
    static List<String> qualified(String name) {
        int slash = name.indexOf('/');
        String domain = name.substring(0, Math.max(slash, 0));
        String id = name.substring(slash + 1);
        if (slash >= 0
                && (domain.length() > MAX_DOMAIN_LENGTH
                        || !NameValidation.dnsSubdomain(domain.toLowerCase(Locale.ROOT))
                                .isEmpty())) {
            return List.of(
                    "the domain must be a DNS subdomain of at most "
                            + MAX_DOMAIN_LENGTH
                            + " characters");
        }
        return id.length() <= MAX_ID_LENGTH && id.matches("[A-Za-z_]\\w*")
                ? List.of()
                : List.of(
                        "the name must be a C identifier of at most "
                                + MAX_ID_LENGTH
                                + " characters");
    }

    static List<String> fullyQualified(String name) {
        return name.contains("/") ? qualified(name) : List.of("must include a domain");
    }

    static List<String> pool(String name) {
        return Stream.of(name.split("/", -1))
                .flatMap(part -> NameValidation.dnsSubdomain(part).stream())
                .toList();
    }

    /** Validates the driver, pool and name that identify a device. */
    static void validateId(Field device) {
        VolumeSourceValidation.validateDriverName(device.get("driver"));
        device.get("pool").checkRequired(DeviceNames::pool);
        device.get("device").check(NameValidation::dnsLabel);
    }
}
