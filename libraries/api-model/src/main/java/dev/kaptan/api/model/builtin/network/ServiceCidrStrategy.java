package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.builtin.service.Cidr;
import dev.kaptan.api.model.builtin.service.IpLiterals;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.SpecStatusStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Ranges of addresses of Services (KEP-1880), as upstream's registry/networking/servicecidr. */
public final class ServiceCidrStrategy extends SpecStatusStrategy {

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
                && cidrs.valueStream().allMatch(cidr -> objection(cidr.asString("")).isEmpty())
                && ipv6(cidrs.get(0)) == ipv6(cidrs.get(1))) {
            errors.invalidValue(
                    PATH,
                    cidrs,
                    "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and"
                            + " 2001:db8::/64");
        }
        for (int i = 0; i < Math.min(cidrs.size(), 2); i++) {
            String cidr = cidrs.get(i).asString("");
            String objection = objection(cidr);
            if (!objection.isEmpty()) {
                errors.invalid(PATH + "[" + i + "]", cidr, objection);
            }
        }
        return errors.causes();
    }

    private static boolean ipv6(JsonNode cidr) {
        return cidr.asString("").contains(":");
    }

    private static String objection(String cidr) {
        int slash = cidr.indexOf('/');
        String address = slash < 0 ? "" : cidr.substring(0, slash);
        String length = cidr.substring(slash + 1);
        if (!IpLiterals.valid(address) || !length.matches("0|[1-9][0-9]{0,2}")) {
            return Cidr.OBJECTION;
        }
        byte[] bytes = IpLiterals.parse(address).getAddress();
        int prefix = Integer.parseInt(length);
        if (prefix > bytes.length * Byte.SIZE) {
            return Cidr.OBJECTION;
        }
        for (int bit = prefix; bit < bytes.length * Byte.SIZE; bit++) {
            if ((bytes[bit / Byte.SIZE] >> 7 - bit % Byte.SIZE & 1) != 0) {
                return "must not have bits set beyond the prefix length";
            }
        }
        return "";
    }

    /** A range may become dual-stack; what it has stays. */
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
}
