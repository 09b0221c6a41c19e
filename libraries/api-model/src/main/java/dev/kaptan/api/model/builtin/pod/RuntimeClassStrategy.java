package dev.kaptan.api.model.builtin.pod;

import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.validation.DeprecatedNodeLabels;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** The strategy for RuntimeClasses, whose overhead and tolerations must be valid in a Pod. */
public final class RuntimeClassStrategy implements KindStrategy {
    @Override
    public boolean allowsUnconditionalUpdate() {
        return false;
    }

    @Override
    public void validateCreate(Field runtime) {

        ResourceRequirementsValidation.validateOverhead(
                runtime.get("overhead", "podFixed").reportedAt("overhead"));
        Field tolerations = runtime.get("scheduling", "tolerations");
        tolerations.requireUnique(toleration -> toleration);
        for (Field toleration : tolerations.items()) {
            PodSchedulingValidation.validateToleration(toleration);
        }
    }

    @Override
    public void validateUpdate(Field runtime, Field old) {

        validateCreate(runtime);
        runtime.get("handler").requireUnchanged(old.get("handler"));
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        Field selector = Field.of(object).get("scheduling", "nodeSelector");
        return selector.keys().stream()
                .flatMap(DeprecatedNodeLabels::advice)
                .map(selector::warning)
                .toList();
    }

    @Override
    public boolean allowsCreateOnUpdate() {
        return true;
    }
}
