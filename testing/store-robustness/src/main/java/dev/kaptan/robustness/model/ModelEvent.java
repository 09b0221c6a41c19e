package dev.kaptan.robustness.model;

import org.jspecify.annotations.Nullable;

/** The change of one key in a revision, as in a watch event. */
public sealed interface ModelEvent {

    String key();

    long revision();

    /** The previous key and value; null when the key was absent or the watch did not request it. */
    @Nullable ModelKeyValue previous();

    /** This change without the previous key and value. */
    ModelEvent withoutPrevious();

    record Written(ModelKeyValue item, @Nullable ModelKeyValue previous) implements ModelEvent {
        @Override
        public String key() {
            return item.key();
        }

        @Override
        public long revision() {
            return item.modRevision();
        }

        @Override
        public ModelEvent withoutPrevious() {
            return new Written(item, null);
        }
    }

    record Removed(String key, long revision, @Nullable ModelKeyValue previous) implements ModelEvent {
        @Override
        public ModelEvent withoutPrevious() {
            return new Removed(key, revision, null);
        }
    }
}
