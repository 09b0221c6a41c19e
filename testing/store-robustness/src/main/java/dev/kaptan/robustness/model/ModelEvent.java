package dev.kaptan.robustness.model;

import org.jspecify.annotations.Nullable;

/** A change to one key in a revision, as in a watch event. */
public sealed interface ModelEvent {

    String key();

    long revision();

    /**
     * Returns the previous key-value, or null if the key was absent or the watch did not request
     * it.
     */
    @Nullable ModelKeyValue previous();

    /** Returns this change without the previous key-value. */
    ModelEvent withoutPrevious();

    record Written(ModelKeyValue keyValue, @Nullable ModelKeyValue previous) implements ModelEvent {
        @Override
        public String key() {
            return keyValue.key();
        }

        @Override
        public long revision() {
            return keyValue.modRevision();
        }

        @Override
        public ModelEvent withoutPrevious() {
            return new Written(keyValue, null);
        }
    }

    record Removed(String key, long revision, @Nullable ModelKeyValue previous)
            implements ModelEvent {
        @Override
        public ModelEvent withoutPrevious() {
            return new Removed(key, revision, null);
        }
    }
}
