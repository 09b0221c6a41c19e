package dev.kaptan.api.model.kind;

import dev.kaptan.api.model.validation.Field;

import java.util.List;

/**
 * The strategy for a kind whose declaration lists immutable fields.
 *
 * @param paths dotted paths, for example {@code spec.selector}
 */
public record ImmutableFieldsStrategy(List<String> paths, boolean allowsUnconditionalUpdate)
        implements KindStrategy {

    public ImmutableFieldsStrategy {
        paths = List.copyOf(paths);
    }

    @Override
    public void validateUpdate(Field object, Field old) {
        for (String path : paths) {
            String[] names = path.split("\\.");
            object.get(names).requireUnchanged(old.get(names));
        }
    }
}
