package dev.kaptan.api.model.schema;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * A schema reference that is resolved on first use. Resolving it twice is harmless, so there is no
 * lock.
 */
final class LazySchemaReference {

    private final Supplier<Schema> source;
    private volatile @Nullable Schema schema;

    LazySchemaReference(Supplier<Schema> source) {
        this.source = source;
    }

    Schema schema() {
        Schema known = schema;
        if (known == null) {
            known = source.get();
            schema = known;
        }
        return known;
    }
}
