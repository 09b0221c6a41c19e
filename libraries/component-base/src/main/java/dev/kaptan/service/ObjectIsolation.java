package dev.kaptan.service;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Keeps a failure on one object from ending a sync that many objects share. A loop runs the work
 * for each object through this class, and calls {@link #endSync} last. An object that fails in
 * consecutive syncs is reported once. Not thread-safe.
 *
 * @param <T> the type of the objects
 */
public final class ObjectIsolation<T> {

    private static final Logger LOG = LoggerFactory.getLogger(ObjectIsolation.class);

    private final Function<? super T, String> names;
    private final BiConsumer<? super T, RuntimeException> report;
    private Set<String> failedBefore = Set.of();
    private Set<String> failed = new HashSet<>();

    /**
     * @param names identifies an object across syncs
     * @param report called when an object begins to fail
     */
    public ObjectIsolation(
            Function<? super T, String> names, BiConsumer<? super T, RuntimeException> report) {
        this.names = names;
        this.report = report;
    }

    /**
     * Returns an isolation that logs failures, for objects of a kind that are known by their keys.
     */
    public static <K> ObjectIsolation<K> logging(String kind) {
        return new ObjectIsolation<>(
                String::valueOf, (key, cause) -> LOG.warn("{} {} is skipped", kind, key, cause));
    }

    /** Returns the result of the work for an object, or null if it fails. */
    public <R> @Nullable R call(T object, Supplier<@Nullable R> work) {
        try {
            return work.get();
        } catch (RuntimeException cause) {
            fail(object, cause);
        } catch (StackOverflowError cause) {
            fail(object, new IllegalArgumentException("it is nested too deeply", cause));
        } catch (LinkageError cause) {
            fail(object, new IllegalStateException(cause));
        }
        return null;
    }

    /** Runs the work for an object, and returns whether it succeeded. */
    public boolean run(T object, Runnable work) {
        return call(
                        object,
                        () -> {
                            work.run();
                            return object;
                        })
                != null;
    }

    public <E extends T> void forEach(Collection<E> objects, Consumer<? super E> work) {
        objects.forEach(each -> run(each, () -> work.accept(each)));
    }

    private void fail(T object, RuntimeException cause) {
        var name = names.apply(object);
        // An interrupted loop is stopping, so its failures say nothing about the object.
        if (failed.add(name)
                && !failedBefore.contains(name)
                && !Thread.currentThread().isInterrupted()) {
            report.accept(object, cause);
        }
    }

    /** Ends a sync. Returns false if an object failed, so that the caller can retry. */
    public boolean endSync() {
        failedBefore = failed;
        failed = new HashSet<>();
        return failedBefore.isEmpty();
    }
}
