package dev.kaptan.helpers.collection;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.BiPredicate;

/**
 * Replaces read-only values by equal ones that are in use already. Thread-safe.
 *
 * <p>It is a direct-mapped cache of weak references. A value that recurs stays in its slot, and a
 * unique one is overwritten. So, unlike with a complete interner, unique values cost no memory, and
 * two equal values may occasionally both survive.
 */
public final class LossyInterner {

    /** The instance of all caches, so that they also share values with each other. */
    public static final LossyInterner SHARED = new LossyInterner(13);

    private final AtomicReferenceArray<WeakReference<Object>> slots;
    private final int shift;

    LossyInterner(int bits) {
        slots = new AtomicReferenceArray<>(1 << bits);
        shift = Integer.SIZE - bits;
    }

    /** Returns the value or an equal one. Both must be treated as immutable afterwards. */
    public <T> T intern(T value) {
        return intern(value, value.hashCode(), Object::equals);
    }

    /**
     * Like {@link #intern(Object)}, with another definition of equality.
     *
     * @param equivalence is called only for two values of the same class
     */
    @SuppressWarnings("unchecked") // the classes are the same
    public <T> T intern(T value, int hash, BiPredicate<T, T> equivalence) {
        int slot = (hash * 0x9E3779B9) >>> shift; // Fibonacci hashing
        var reference = slots.get(slot);
        Object known = reference == null ? null : reference.get();
        if (known != null
                && known.getClass() == value.getClass()
                && equivalence.test((T) known, value)) {
            return (T) known;
        }
        slots.set(slot, new WeakReference<>(value));
        return value;
    }
}
