package dev.kaptan.proof.model;

import org.jspecify.annotations.Nullable;

/** The change of one key in a revision, as in a watch event. */
public sealed interface Change {

    String key();

    long revision();

    /** The previous key and value; null when the key was absent or the watch did not request it. */
    @Nullable Item previous();

    /** This change without the previous key and value. */
    Change withoutPrevious();

    record Written(Item item, @Nullable Item previous) implements Change {
        @Override
        public String key() {
            return item.key();
        }

        @Override
        public long revision() {
            return item.modRevision();
        }

        @Override
        public Change withoutPrevious() {
            return new Written(item, null);
        }
    }

    record Removed(String key, long revision, @Nullable Item previous) implements Change {
        @Override
        public Change withoutPrevious() {
            return new Removed(key, revision, null);
        }
    }
}
