package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.kind.StorageConversion;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for a {@link BetaKind}, whose objects are prepared and validated as stable ones. */
record BetaStrategy(Kind stableKind, StorageConversion storageConversion, String deprecationWarning)
        implements KindStrategy {

    @Override
    public void applyDefaults(ObjectNode object) {
        ObjectNode stable = storageConversion.toStored(object);
        ObjectValidation.applyDefaults(stableKind, stable);
        object.removeAll().setAll(storageConversion.fromStored(stable));
    }

    @Override
    public boolean allowsUnconditionalUpdate() {
        return stableKind.strategy().allowsUnconditionalUpdate();
    }

    @Override
    public List<String> resetFields(String subresource) {
        return stableKind.strategy().resetFields(subresource);
    }
}
