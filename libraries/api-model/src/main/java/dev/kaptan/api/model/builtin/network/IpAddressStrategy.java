package dev.kaptan.api.model.builtin.network;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.SemanticEquality;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.status.FieldErrors;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.IpFields;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for IPAddresses (KEP-1880). An IPAddress's name is the allocated IP. */
public final class IpAddressStrategy implements KindStrategy {

    private static final String PARENT = "spec.parentRef";

    @Override
    public List<String> validateName(String name) {
        return IpFields.canonicalAddress(name);
    }

    @Override
    public List<Cause> validateCreate(ObjectNode address) {
        var errors = new FieldErrors();
        if (Json.at(address, "spec", "parentRef").isMissingNode()) {
            errors.required(PARENT);
        }
        return errors.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode address, ObjectNode old) {
        var errors = new FieldErrors();
        JsonNode parent = Json.at(address, "spec", "parentRef");
        if (!SemanticEquality.isEqual(parent, Json.at(old, "spec", "parentRef"))) {
            errors.immutable(PARENT, parent);
        }
        return errors.causes();
    }
}
