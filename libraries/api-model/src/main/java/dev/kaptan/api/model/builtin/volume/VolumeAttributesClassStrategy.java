package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.kind.ImmutableFieldsStrategy;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for VolumeAttributesClasses (KEP-3751), which are immutable. */
public final class VolumeAttributesClassStrategy implements KindStrategy {
    private static final KindStrategy IMMUTABLE_FIELDS =
            new ImmutableFieldsStrategy(List.of("driverName", "parameters"));

    @Override
    public List<Cause> validateCreate(ObjectNode object) {
        Field parameters = Field.of(object).get("parameters");
        StorageClassStrategy.validateParameters(parameters);
        return parameters.causes();
    }

    @Override
    public List<Cause> validateUpdate(ObjectNode object, ObjectNode old) {
        return IMMUTABLE_FIELDS.validateUpdate(object, old);
    }
}
