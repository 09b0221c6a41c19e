package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.validation.Field;

/** The strategy for Bindings, which assign Pods to nodes. */
public final class BindingStrategy implements KindStrategy {

    @Override
    public void validateCreate(Field binding) {
        Field kind = binding.get("target", "kind");
        if (!kind.isEmpty() && !kind.is("Node")) {
            kind.requireOneOf("Node", "<empty>");
        }
        Field name = binding.get("target", "name");
        name.require();
        if (kind.isEmpty() || kind.is("Node")) {
            name.checkIfNotEmpty(NameValidation::dnsSubdomain);
        }
    }
}
