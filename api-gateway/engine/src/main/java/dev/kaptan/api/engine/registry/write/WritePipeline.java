package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.random.RandomGenerator;

/**
 * The one way of objects into the store: change, defaults, field managers, mutating admission,
 * preparation by the kind, allocation, validation, validating admission, compare-and-set. A write
 * that was overtaken begins again with the newest state; a client that names a resourceVersion is
 * told instead.
 */
public final class WritePipeline {

    /** Upstream's {@code MaxRetryWhenPatchConflicts} is 5; writes here are cheaper to repeat. */
    private static final int ATTEMPTS = 50;

    /** Upstream's number of names that are tried for a {@code generateName} (KEP-4420). */
    private static final int NAME_ATTEMPTS = 8;

    private final PermissionChecker permissions;
    private final WriteSteps steps;

    public WritePipeline(
            PermissionChecker permissions,
            AdmissionChain admission,
            Allocator allocator,
            Clock clock,
            RandomGenerator random) {
        this.permissions = permissions;
        this.steps = new WriteSteps(admission, allocator, clock, random);
    }

    /**
     * Creates an object.
     *
     * @param aim the body names the object
     * @param object decoded, in the target's namespace; not to be used any more
     * @throws ApiException AlreadyExists, and as the steps say
     */
    public WriteResult create(WriteTarget aim, ObjectNode object) {
        if (!MetadataFields.of(object).path("resourceVersion").asString("").isEmpty()) {
            throw ApiException.badRequest(
                    "resourceVersion should not be set on objects to be created");
        }
        SystemMetadata.wipe(object);
        WriteTarget target = aim.named(MetadataFields.name(object));
        boolean generated =
                target.name().isEmpty()
                        && !MetadataFields.of(object).path("generateName").asString("").isEmpty();
        return generated ? createUnderNewName(target, object) : createOnce(target, object);
    }

    private WriteResult createUnderNewName(WriteTarget target, ObjectNode object) {
        for (int attempt = 1; ; attempt++) {
            ObjectNode named = object.deepCopy();
            try {
                return createOnce(target, named);
            } catch (ApiException e) {
                if (!e.reason().equals("AlreadyExists")) {
                    throw e;
                }
                if (attempt == NAME_ATTEMPTS) {
                    var kind = target.resource().kind();
                    throw ApiException.generateNameConflict(
                            kind.group(), kind.plural(), MetadataFields.name(named));
                }
            }
        }
    }

    private WriteResult createOnce(WriteTarget target, ObjectNode object) {
        var effects = new WriteSideEffects();
        var draft =
                new PendingWrite(target, WriteScope.MAIN, AdmissionView.OBJECT, object, null, false, effects);
        return switch (steps.run(draft)) {
            case ConditionalWriteResult.Done(StoredObject stored) -> new WriteResult(stored, true, effects.warnings());
            case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                    throw alreadyExists(target.named(MetadataFields.name(object)), current);
        };
    }

    private static ApiException alreadyExists(WriteTarget target, @Nullable StoredObject current) {
        var kind = target.resource().kind();
        var error = ApiException.alreadyExists(kind.group(), kind.plural(), target.name());
        if (current == null || !MetadataFields.deleting(current.object())) {
            return error;
        }
        Status status = error.status();
        return ApiException.of(
                new Status(
                        status.status(),
                        "object is being deleted: " + status.message(),
                        status.reason(),
                        status.details(),
                        status.code()));
    }

    /**
     * Changes an object, or creates it where the change makes one of none and the user may create
     * it. Subresources create nothing.
     *
     * @throws ApiException NotFound, Forbidden, Conflict, Invalid, and what the change and
     *     admission throw
     */
    public WriteResult write(WriteTarget target, WriteScope part, UpdateFunction change) {
        return write(target, part, AdmissionView.OBJECT, change);
    }

    /**
     * As {@link #write(WriteTarget, WriteScope, UpdateFunction)}, where admission sees another kind.
     */
    public WriteResult write(WriteTarget target, WriteScope part, AdmissionView view, UpdateFunction change) {
        StoredObject old = target.resource().base(target.key());
        boolean newest = old == null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var effects = new WriteSideEffects();
                switch (attempt(target, part, view, change, old, effects)) {
                    case ConditionalWriteResult.Done(StoredObject stored) -> {
                        // Where nothing is written, no comparison tells how old the base is.
                        boolean sure = newest || stored.revision() != revision(old);
                        StoredObject now = sure ? old : target.resource().read(target.key());
                        if (revision(now) == revision(old)) {
                            return new WriteResult(stored, old == null, effects.warnings());
                        }
                        old = now;
                    }
                    case ConditionalWriteResult.Conflict(@Nullable StoredObject current) -> old = current;
                }
            } catch (ApiException e) {
                StoredObject now = newest ? old : target.resource().read(target.key());
                if (revision(now) == revision(old)) {
                    throw e;
                }
                old = now;
            }
            newest = true;
        }
        throw target.modified();
    }

    private ConditionalWriteResult attempt(
            WriteTarget target,
            WriteScope part,
            AdmissionView view,
            UpdateFunction change,
            @Nullable StoredObject old,
            WriteSideEffects effects) {
        ObjectNode object = change.apply(old == null ? null : old.object());
        if (old == null) {
            if (part != WriteScope.MAIN || !target.subresource().isEmpty()) {
                throw target.notFound();
            }
            permissions.require(target.user(), target.access("create"));
            SystemMetadata.wipe(object);
        } else {
            SystemMetadata.keep(target, object, old);
        }
        return steps.run(
                new PendingWrite(target, part, view, object, old, change.recordsFields(), effects));
    }

    private static long revision(@Nullable StoredObject stored) {
        return stored == null ? 0 : stored.revision();
    }
}
