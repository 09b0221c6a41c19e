package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpAddress;

import java.util.List;

/**
 * Validates a Service's cluster IPs and IP families against each other, as upstream does (KEP-563).
 */
public final class ClusterIpValidation {
    private static final String HEADLESS = "None";

    private ClusterIpValidation() {}

    /** Validates a spec before or after its addresses are allocated. */
    public static void validate(Field spec) {
        Field first = spec.get("clusterIP");
        Field addresses = spec.get("clusterIPs");
        if (first.isSet() && !addresses.isSet()) {
            addresses = addresses.with(Json.array().add(first.value()));
        }
        if (spec.get("type").is("ExternalName")) {
            List.of(addresses, spec.get("ipFamilies"), spec.get("ipFamilyPolicy"))
                    .forEach(
                            field -> field.forbidIfSet("may not be set for ExternalName services"));
            return;
        }
        addresses.invalidIf(
                !first.isSet() && addresses.isSet(),
                "must be empty when `clusterIP` is not specified");
        addresses.invalidIf(
                first.isSet() && !first.is(addresses.item(0).text()),
                "first value must match `clusterIP`");
        spec.get("ipFamilyPolicy").checkOneOf("PreferDualStack", "RequireDualStack", "SingleStack");
        Field families = spec.get("ipFamilies");
        families.items().forEach(family -> family.requireOneOf("IPv4", "IPv6"));
        families.requireUnique(family -> family);
        validateAddresses(addresses, families);
    }

    private static void validateAddresses(Field addresses, Field families) {
        if (addresses.item(0).is(HEADLESS)) {
            addresses.invalidIf(addresses.size() > 1, "'None' must be the first and only value");
            return;
        }
        IpFields.requireDistinctFamilies(addresses, addresses.texts(), "IP");
        for (int i = 0; i < addresses.size(); i++) {
            Field address = addresses.item(i);
            Field family = families.item(i);
            address.check(IpFields::address);
            address.invalidIf(
                    family.is(IpAddress.isIpv4(address.text()) ? "IPv6" : "IPv4")
                            && IpAddress.isValid(address.text()),
                    "expected an %s value as indicated by `ipFamilies[%d]`"
                            .formatted(family.text(), i));
        }
    }
}
