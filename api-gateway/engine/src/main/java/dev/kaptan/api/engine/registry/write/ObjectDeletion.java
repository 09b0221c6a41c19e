package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.AdmissionRequest;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy.PropagationPolicy;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes objects at once, or marks them where a grace period or finalizers hold them; upstream's
 * {@code rest.BeforeDelete} and {@code Store.Delete}.
 */
public final class ObjectDeletion {

    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";

    private static final int ATTEMPTS = 50;

    /**
     * A hundred years, in seconds. Clients may ask for any number of them, but none in Go reads a
     * year beyond 9999; upstream's time stamp overflows into some other year.
     */
    private static final long LONGEST_GRACE = 3_155_760_000L;

    /** What became of the object. */
    public sealed interface DeletionResult {
        /** Texts for Warning headers. */
        List<String> warnings();

        /** It is gone; {@code last} is what it was. */
        record Removed(ObjectNode last, List<String> warnings) implements DeletionResult {}

        /** Marks the object; it is deleted when its last finalizer is removed. */
        record MarkedForDeletion(ObjectNode object, List<String> warnings) implements DeletionResult {}
    }

    private final AdmissionChain admission;
    private final Allocator allocator;
    private final Clock clock;

    public ObjectDeletion(AdmissionChain admission, Allocator allocator, Clock clock) {
        this.admission = admission;
        this.allocator = allocator;
        this.clock = clock;
    }

    /**
     * Deletes an object.
     *
     * @throws ApiException NotFound, Conflict where a precondition fails, and what admission throws
     */
    public DeletionResult delete(WriteTarget target, DeletionOptions options) {
        return delete(target, options, AdmissionView.OBJECT);
    }

    /**
     * As {@link #delete(WriteTarget, DeletionOptions)}, where admission sees another kind.
     */
    public DeletionResult delete(WriteTarget target, DeletionOptions options, AdmissionView view) {
        StoredObject old = target.resource().read(target.key());
        for (int attempt = 0; attempt < ATTEMPTS && old != null; attempt++) {
            options.requirePreconditions(target, old);
            try (var effects = new WriteSideEffects()) {
                DeletionPlan plan = plan(target.resource().kind(), options, old.object());
                var request = target.deletion(old.object(), options, effects);
                view.mutate(admission, request);
                view.validate(admission, request);
                switch (attempt(target, plan, old, request)) {
                    case ConditionalWriteResult.Done(StoredObject done) -> {
                        effects.keep();
                        return plan.gone()
                                ? new DeletionResult.Removed(done.object(), effects.warnings())
                                : new DeletionResult.MarkedForDeletion(done.object(), effects.warnings());
                    }
                    case ConditionalWriteResult.Conflict(@Nullable StoredObject current) -> old = current;
                }
            }
        }
        throw old == null ? target.notFound() : target.modified();
    }

    /** What the object becomes, and whether it goes. */
    private record DeletionPlan(ObjectNode object, boolean gone) {}

    private DeletionPlan plan(Kind kind, DeletionOptions options, ObjectNode old) {
        ObjectNode object = old.deepCopy();
        adjustFinalizers(kind, options, object);
        Long grace = kind.strategy().gracePeriodSeconds(object, options.gracePeriodSeconds());
        if (MetadataFields.deleting(object)) {
            shortenGrace(object, options.gracePeriodSeconds());
        } else {
            mark(object, grace == null ? 0 : Math.min(grace, LONGEST_GRACE));
            kind.strategy().prepareForDeletion(object, old, clock.instant());
        }
        return new DeletionPlan(object, Finalization.isOver(kind, object));
    }

    private static void adjustFinalizers(Kind kind, DeletionOptions options, ObjectNode object) {
        var finalizers = new ArrayList<>(MetadataFields.finalizers(object));
        var before = List.copyOf(finalizers);
        PropagationPolicy propagation =
                options.propagation(finalizers, kind.strategy().defaultPropagation());
        finalizers.removeAll(List.of(ORPHAN, FOREGROUND));
        switch (propagation) {
            case ORPHAN -> finalizers.add(ORPHAN);
            case FOREGROUND -> finalizers.add(FOREGROUND);
            case BACKGROUND -> {}
        }
        if (!finalizers.equals(before)) {
            MetadataFields.setFinalizers(object, finalizers);
        }
    }

    private void mark(ObjectNode object, long graceSeconds) {
        ObjectNode metadata = MetadataFields.of(object);
        metadata.put("deletionTimestamp", MetadataFields.format(clock.instant().plusSeconds(graceSeconds)));
        metadata.put("deletionGracePeriodSeconds", graceSeconds);
        long generation = metadata.path("generation").asLong(0);
        if (generation > 0) {
            metadata.put("generation", generation + 1);
        }
    }

    /** A second deletion may only shorten the time that is left. */
    private static void shortenGrace(ObjectNode object, @Nullable Long requested) {
        ObjectNode metadata = MetadataFields.of(object);
        long period = metadata.path("deletionGracePeriodSeconds").asLong(0);
        Instant end = MetadataFields.time(object, "deletionTimestamp");
        if (requested == null || requested >= period || end == null) {
            return;
        }
        long seconds = Math.max(0, requested);
        Instant start = end.minusSeconds(period);
        metadata.put("deletionTimestamp", MetadataFields.format(start.plusSeconds(seconds)));
        metadata.put("deletionGracePeriodSeconds", seconds);
    }

    private ConditionalWriteResult attempt(WriteTarget target, DeletionPlan plan, StoredObject old, AdmissionRequest request) {
        if (plan.object().equals(old.object()) && !plan.gone()) {
            return new ConditionalWriteResult.Done(old);
        }
        if (request.dryRun()) {
            return new ConditionalWriteResult.Done(new StoredObject(plan.object(), old.revision()));
        }
        if (!plan.gone()) {
            return target.resource().write(target.key(), plan.object(), old.revision());
        }
        allocator.allocate(request);
        return target.resource().delete(target.key(), plan.object(), old.revision());
    }
}
