package dev.kaptan.api.model.builtin.service;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;
import dev.kaptan.helpers.net.IpFamily;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Validates a Service's cluster IPs and IP families against each other, as upstream does (KEP-563).
 */
public final class ClusterIpValidation {
    private static final String HEADLESS = "None";
    private static final String IMMUTABLE = "may not change once set";

    private ClusterIpValidation() {}

    /** Validates a spec before or after its addresses are allocated. */
    public static void validate(Field spec) {
        Field first = spec.get("clusterIP");
        Field addresses = addresses(spec);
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
        Field families = spec.get("ipFamilies");
        families.items().forEach(family -> family.requireOneOf("IPv4", "IPv6"));
        families.requireUnique(family -> family);
        spec.get("ipFamilyPolicy").checkOneOf("PreferDualStack", "RequireDualStack", "SingleStack");
        validateAddresses(addresses, families);
    }

    /** Returns {@code clusterIPs}, which defaults to {@code clusterIP}. */
    private static Field addresses(Field spec) {
        Field addresses = spec.get("clusterIPs");
        return spec.has("clusterIP") && !addresses.isSet()
                ? addresses.with(Json.array().add(spec.get("clusterIP").value()))
                : addresses;
    }

    /** Allows an update to add or remove the second address and family, but to change none. */
    static void validateUpdate(Field spec, Field old) {
        if (spec.get("type").is("ExternalName") || old.get("type").is("ExternalName")) {
            return;
        }
        Field addresses = addresses(spec);
        changed(addresses, addresses(old))
                .forEach(i -> addresses.item(i).invalidValue(addresses.value(), IMMUTABLE));
        if (!spec.get("clusterIP").is(HEADLESS) && !old.get("clusterIP").is(HEADLESS)) {
            Field families = spec.get("ipFamilies");
            Field shown = families.size() == old.get("ipFamilies").size() ? families : addresses;
            changed(families, old.get("ipFamilies"))
                    .forEach(i -> families.item(0).invalidValue(shown.value(), IMMUTABLE));
        }
    }

    /** Returns the indexes at which both lists have a value, and not the same. */
    private static IntStream changed(Field list, Field old) {
        return IntStream.range(0, Math.min(list.size(), old.size()))
                .filter(i -> list.item(i).differsFrom(old.item(i)));
    }

    private static void validateAddresses(Field addresses, Field families) {
        int errors = addresses.errorCount();
        boolean headless = addresses.item(0).is(HEADLESS);
        addresses.invalidIf(
                headless && addresses.size() > 1, "'None' must be the first and only value");
        addresses.items().stream()
                .skip(headless ? 1 : 0)
                .forEach(each -> each.check(IpFields::address));
        boolean malformed = addresses.errorCount() > errors;
        addresses.invalidIf(addresses.size() > 2, "may only hold up to 2 values");
        if (headless || malformed) {
            return;
        }
        addresses.invalidIf(
                addresses.size() > 1
                        && addresses.texts().stream().map(IpFamily::of).distinct().count() < 2,
                "may specify no more than one IP for each IP family");
        for (int i = 0; i < addresses.size(); i++) {
            Field address = addresses.item(i);
            Field family = families.item(i);
            address.invalidIf(
                    family.is(IpFamily.of(address.text()).other().toString()),
                    "expected an %s value as indicated by `ipFamilies[%d]`"
                            .formatted(family.text(), i));
        }
    }
}
