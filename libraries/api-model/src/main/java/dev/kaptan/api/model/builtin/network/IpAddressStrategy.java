package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;
import dev.kaptan.api.model.validation.IpFields;

import java.util.List;

/** The strategy for IPAddresses (KEP-1880). An IPAddress's name is the allocated IP. */
public final class IpAddressStrategy implements KindStrategy {

    @Override
    public List<String> validateName(String name) {
        return IpFields.canonicalAddress(name);
    }

    @Override
    public void validateCreate(Field address) {
        Field parent = address.get("spec", "parentRef");
        parent.requiredIf(!parent.isSet(), "");
    }

    @Override
    public void validateUpdate(Field address, Field old) {
        address.get("spec", "parentRef").requireUnchanged(old.get("spec", "parentRef"));
    }
}
