package dev.kaptan.api.model.builtin.workload;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.Field;

/** The strategy for ControllerRevisions, whose data is immutable. */
public final class ControllerRevisionStrategy implements KindStrategy {

    @Override
    public void validateCreate(Field revision) {
        Field data = revision.get("data");
        data.requiredIf(
                !data.isObject(),
                data.isSet() ? "data must be a valid JSON object" : "data is mandatory");
        revision.get("revision").requireNonNegative();
    }

    @Override
    public void validateUpdate(Field revision, Field old) {
        validateCreate(revision);
        revision.get("data").requireUnchanged(old.get("data"));
    }
}
