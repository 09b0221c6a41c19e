package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy.PropagationPolicy;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Deletes objects immediately, or marks them for deletion if they have a grace period or
 * finalizers, like upstream's {@code rest.BeforeDelete} and {@code Store.Delete}.
 */
public final class ObjectDeleter {

    static final String ORPHAN = "orphan";
    static final String FOREGROUND = "foregroundDeletion";

    private static final int ATTEMPTS = 50;

    /**
     * The maximum grace period, 100 years, because Go clients cannot parse years after 9999.
     * Upstream has no limit, so its deletionTimestamp can overflow.
     */
    private static final long MAX_GRACE_SECONDS = 3_155_760_000L;

    /** The result of a delete request. */
    public sealed interface DeletionResult {
        /** Returns the messages for Warning headers. */
        List<String> warnings();

        /** The object was removed; {@code last} is its final state. */
        record Removed(ObjectNode last, List<String> warnings) implements DeletionResult {}

        /**
         * The object was marked for deletion and remains until its grace period and finalizers end.
         */
        record MarkedForDeletion(ObjectNode object, List<String> warnings)
                implements DeletionResult {}
    }

    private final AdmissionChain admission;
    private final IpAndPortAllocator allocator;
    private final Clock clock;

    public ObjectDeleter(AdmissionChain admission, IpAndPortAllocator allocator, Clock clock) {
        this.admission = admission;
        this.allocator = allocator;
        this.clock = clock;
    }

    /**
     * Deletes an object.
     *
     * @throws ApiException NotFound, Conflict if a precondition fails, or an admission error
     */
    public DeletionResult delete(WriteTarget target, DeletionOptions options) {
        return delete(target, options, AdmissionView.OBJECT);
    }

    /**
     * Like {@link #delete(WriteTarget, DeletionOptions)}, but {@code view} determines which object
     * admission sees.
     */
    public DeletionResult delete(WriteTarget target, DeletionOptions options, AdmissionView view) {
        StoredObject old;
        try {
            old = target.resource().read(target.key());
        } catch (StoreException unreadable) {
            // What a Namespace or a CRD contains would stay behind.
            long revision =
                    unreadable.reason() == StoreException.Reason.REJECTED
                                    && (target.resource().kind().namespaced() || options.unsafe())
                            ? target.resource().undecryptableRevision(target.key())
                            : 0;
            if (revision == 0) {
                throw unreadable;
            }
            return deleteUndecryptable(target, options, view, revision);
        }
        if (options.unsafe() && old != null) {
            throw target.conflict(
                    "StorageError: invalid object, Code: 4, Key: %s, ResourceVersion: 0, AdditionalErrorMsg: unsafe deletion is not allowed because the object is decodable from storage"
                            .formatted(target.key()));
        }
        for (int attempt = 0; attempt < ATTEMPTS && old != null; attempt++) {
            options.requirePreconditions(target, old);
            try (var effects = new WriteSideEffects()) {
                DeletionPlan plan = plan(target.resource().kind(), options, old.object());
                var request = target.deletion(old.object(), options, effects);
                view.mutate(admission, request);
                view.validate(admission, request);
                switch (attempt(target, plan, old, request)) {
                    case ConditionalWriteResult.Done(StoredObject done) -> {
                        effects.commit();
                        return plan.gone()
                                ? new DeletionResult.Removed(done.object(), effects.warnings())
                                : new DeletionResult.MarkedForDeletion(
                                        done.object(), effects.warnings());
                    }
                    case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                            old = current;
                }
            }
        }
        throw old == null ? target.notFound() : target.modified();
    }

    /**
     * Removes an object whose key is lost at once. Admission and preconditions get only its name.
     */
    private DeletionResult deleteUndecryptable(
            WriteTarget target, DeletionOptions options, AdmissionView view, long revision) {
        Kind kind = target.resource().kind();
        ObjectNode known =
                Json.object().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        known.putObject("metadata").put("name", target.name());
        if (kind.namespaced()) {
            MetadataFields.of(known).put("namespace", target.namespace());
        }
        options.requirePreconditions(target, new StoredObject(known, revision));
        try (var effects = new WriteSideEffects()) {
            var request = target.deletion(known, options, effects);
            view.mutate(admission, request);
            view.validate(admission, request);
            if (!request.dryRun()
                    && target.resource().delete(target.key(), known, revision)
                            instanceof ConditionalWriteResult.Conflict) {
                throw target.modified();
            }
            effects.commit();
            return new DeletionResult.Removed(known, effects.warnings());
        }
    }

    /** The object's next state, and whether it is removed. */
    private record DeletionPlan(ObjectNode object, boolean gone) {}

    private DeletionPlan plan(Kind kind, DeletionOptions options, ObjectNode old) {
        Long requested = options.gracePeriodSeconds();
        if (requested != null && requested < 0) {
            requested = 1L;
        }
        ObjectNode object = old.deepCopy();
        if (isGracePending(old, requested)) {
            return new DeletionPlan(object, false);
        }
        adjustFinalizers(kind, options, object);
        Long grace = kind.strategy().gracePeriodSeconds(object, requested);
        if (MetadataFields.isDeleting(object)) {
            shortenGrace(object, requested);
            if (!FinalizationChecks.hasSpecFinalizers(kind, object)) {
                MetadataFields.of(object).putIfAbsent("deletionGracePeriodSeconds", Json.number(0));
            }
        } else {
            mark(kind, object, grace == null ? 0 : Math.min(grace, MAX_GRACE_SECONDS));
            kind.strategy().prepareForDeletion(object, old, clock.instant());
        }
        boolean gone = FinalizationChecks.isComplete(kind, object);
        // Only kinds with a grace period are marked before they are removed.
        return new DeletionPlan(gone && grace == null ? old.deepCopy() : object, gone);
    }

    /** Returns whether a grace period is running that the request does not shorten. */
    private static boolean isGracePending(ObjectNode object, @Nullable Long requested) {
        long period = gracePeriod(object);
        return MetadataFields.isDeleting(object)
                && period > 0
                && (requested == null || requested >= period);
    }

    private static long gracePeriod(ObjectNode object) {
        return Json.at(object, "metadata", "deletionGracePeriodSeconds").asLong(0);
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
        if (!Set.copyOf(finalizers).equals(Set.copyOf(before))) {
            MetadataFields.setFinalizers(object, finalizers);
        }
    }

    private void mark(Kind kind, ObjectNode object, long graceSeconds) {
        ObjectNode metadata = MetadataFields.of(object);
        metadata.put(
                "deletionTimestamp",
                MetadataFields.format(clock.instant().plusSeconds(graceSeconds)));
        if (kind.strategy().recordsDeletionGracePeriod()) {
            metadata.put("deletionGracePeriodSeconds", graceSeconds);
        }
        long generation = metadata.path("generation").asLong(0);
        if (generation > 0) {
            metadata.put("generation", generation + 1);
        }
    }

    /** Shortens the grace period if a repeated delete request specifies a shorter one. */
    private void shortenGrace(ObjectNode object, @Nullable Long requested) {
        long period = gracePeriod(object);
        Instant end = MetadataFields.time(object, "deletionTimestamp");
        if (requested == null || requested >= period || end == null) {
            return;
        }
        Instant shortened = end.minusSeconds(period - requested);
        Instant now = clock.instant();
        // A period that is already over ends now. It stays above zero, which would force the
        // deletion.
        boolean over = shortened.isBefore(now);
        MetadataFields.of(object)
                .put("deletionTimestamp", MetadataFields.format(over ? now : shortened))
                .put("deletionGracePeriodSeconds", over ? Math.min(requested, 1) : requested);
    }

    private ConditionalWriteResult attempt(
            WriteTarget target, DeletionPlan plan, StoredObject old, AdmissionAttributes request) {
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
        return MetadataFields.isDeleting(plan.object()) && !MetadataFields.isDeleting(old.object())
                ? markAndRemove(target, plan.object(), old)
                : target.resource().delete(target.key(), plan.object(), old.revision());
    }

    /**
     * Makes two writes, as upstream does, so that watchers see every Pod terminate, even one that
     * needs no grace period. Another write may complete the deletion in between.
     */
    private static ConditionalWriteResult markAndRemove(
            WriteTarget target, ObjectNode object, StoredObject old) {
        var marked = target.resource().write(target.key(), object, old.revision());
        if (!(marked instanceof ConditionalWriteResult.Done(StoredObject stored))) {
            return marked;
        }
        var removed = target.resource().delete(target.key(), object.deepCopy(), stored.revision());
        return removed instanceof ConditionalWriteResult.Conflict conflict
                        && conflict.current() == null
                ? marked
                : removed;
    }
}
