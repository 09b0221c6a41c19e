package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.kind.ImmutableFieldsStrategy;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** The strategy for VolumeAttributesClasses (KEP-3751), which are immutable. */
public final class VolumeAttributesClassStrategy implements KindStrategy {
    private static final KindStrategy IMMUTABLE_FIELDS =
            new ImmutableFieldsStrategy(List.of("driverName", "parameters"));

    @Override
    public void validateCreate(Field object) {
        Field parameters = object.get("parameters");
        StorageClassStrategy.validateParameters(parameters);
    }

    @Override
    public void validateUpdate(Field object, Field old) {
        IMMUTABLE_FIELDS.validateUpdate(object, old);
    }
}
