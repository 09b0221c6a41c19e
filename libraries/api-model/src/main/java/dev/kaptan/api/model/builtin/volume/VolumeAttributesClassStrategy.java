package dev.kaptan.api.model.builtin.volume;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;

import java.util.List;

/** The strategy for VolumeAttributesClasses (KEP-3751), which are immutable. */
public final class VolumeAttributesClassStrategy implements KindStrategy {

    @Override
    public void validateCreate(Field object) {
        Field parameters = object.get("parameters");
        StorageClassStrategy.validateParameters(parameters);
    }

    @Override
    public void validateUpdate(Field object, Field old) {
        for (String name : List.of("driverName", "parameters")) {
            object.get(name)
                    .forbiddenIf(
                            object.get(name).differsFrom(old.get(name)),
                            "updates to " + name + " are forbidden.");
        }
    }
}
