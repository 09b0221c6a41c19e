package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.KindStrategySupport;
import dev.kaptan.api.model.kind.StatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The strategy for ServiceCIDRs (KEP-1880), based on upstream's registry/networking/servicecidr.
 */
public final class ServiceCidrStrategy extends StatusStrategy {

    private static final String PATH = "spec.cidrs";

    @Override
    public List<Cause> validateCreate(ObjectNode range) {
        var errors = new FieldErrors();
        JsonNode cidrs = Json.at(range, "spec", "cidrs");
        if (cidrs.isEmpty()) {
            errors.required(PATH, "at least one CIDR required");
        } else if (cidrs.size() > 2) {
            errors.invalidValue(PATH, cidrs, "may only hold up to 2 values");
        } else if (cidrs.size() == 2
                && cidrs.valueStream().allMatch(cidr -> cidrError(cidr.asString("")).isEmpty())
                && isIpv6(cidrs.get(0)) == isIpv6(cidrs.get(1))) {
            errors.invalidValue(
                    PATH,
                    cidrs,
                    "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                            + " 2001:db8::/64");
        }
        for (int i = 0; i < Math.min(cidrs.size(), 2); i++) {
            String cidr = cidrs.get(i).asString("");
            String errorMessage = cidrError(cidr);
            if (!errorMessage.isEmpty()) {
                errors.invalid(PATH + "[" + i + "]", cidr, errorMessage);
            }
        }
        return errors.causes();
    }

    private static boolean isIpv6(JsonNode cidr) {
        return cidr.asString("").contains(":");
    }

    private static String cidrError(String cidr) {
        return String.join(", ", IpFields.canonicalCidr(cidr));
    }

    /** A ServiceCIDR may become dual-stack, but its existing CIDRs are immutable. */
    @Override
    public List<Cause> validateUpdate(ObjectNode range, ObjectNode old) {
        var errors = new FieldErrors();
        errors.addAll(validateCreate(range));
        JsonNode cidrs = Json.at(range, "spec", "cidrs");
        JsonNode before = Json.at(old, "spec", "cidrs");
        for (int i = 0; i < before.size(); i++) {
            if (!before.get(i).equals(cidrs.path(i))) {
                errors.immutable(PATH + "[" + i + "]", cidrs.path(i).asString(""));
            }
        }
        return errors.causes();
    }

    @Override
    public void prepareForStatusUpdate(ObjectNode object, ObjectNode old) {
        super.prepareForStatusUpdate(object, old);
        KindStrategySupport.restoreMetadata(object, old);
    }
}
