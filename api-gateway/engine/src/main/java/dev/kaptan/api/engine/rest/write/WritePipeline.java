package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.random.RandomGenerator;

/**
 * The pipeline through which all objects are written. Its steps are: update function, defaulting,
 * field management, mutating admission, strategy preparation, allocation, validation, validating
 * admission and compare-and-set. A conflicting write is retried with the latest state, unless the
 * client specified a resourceVersion.
 */
public final class WritePipeline {

    /**
     * The maximum number of attempts for a write that conflicts. Upstream's {@code
     * MaxRetryWhenPatchConflicts} is 5, but retries are cheaper here.
     */
    private static final int ATTEMPTS = 50;

    /** The number of names tried for a {@code generateName}, as upstream (KEP-4420). */
    private static final int NAME_ATTEMPTS = 8;

    private final PermissionChecker permissions;
    private final WriteSteps steps;

    public WritePipeline(
            KubernetesRelease release,
            PermissionChecker permissions,
            AdmissionChain admission,
            IpAndPortAllocator allocator,
            Clock clock,
            RandomGenerator random) {
        this.permissions = permissions;
        this.steps = new WriteSteps(release, admission, allocator, clock, random);
    }

    /**
     * Creates an object.
     *
     * @param collectionTarget the collection to create it in; the name is taken from the object
     * @param object the decoded object in the target's namespace; the caller must not use it
     *     afterwards
     * @throws ApiException AlreadyExists, or an error from a pipeline step
     */
    public WriteResult create(WriteTarget collectionTarget, ObjectNode object) {

        JsonNode resourceVersion = MetadataFields.of(object).get("resourceVersion");
        SystemMetadataGuard.wipe(object);
        if (resourceVersion != null) {
            MetadataFields.of(object).set("resourceVersion", resourceVersion);
        }
        WriteTarget target = collectionTarget.named(MetadataFields.name(object));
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
        var pendingWrite =
                new PendingWrite(
                        target,
                        WriteScope.MAIN,
                        AdmissionView.OBJECT,
                        object,
                        null,
                        false,
                        effects);
        return switch (steps.create(pendingWrite)) {
            case ConditionalWriteResult.Done(StoredObject stored) ->
                    new WriteResult(stored, true, effects.warnings());
            case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                    throw alreadyExists(target.named(MetadataFields.name(object)), current);
        };
    }

    private static ApiException alreadyExists(WriteTarget target, @Nullable StoredObject current) {
        var kind = target.resource().kind();
        var error = ApiException.alreadyExists(kind.group(), kind.plural(), target.name());
        if (current == null || !MetadataFields.isDeleting(current.object())) {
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
     * Updates an object. A missing object is created if the update function allows it and the user
     * has create permission, but never through a subresource.
     *
     * @throws ApiException NotFound, Forbidden, Conflict, Invalid, or an error from the update
     *     function or admission
     */
    public WriteResult write(
            WriteTarget target, WriteScope writeScope, UpdateFunction updateFunction) {
        return write(target, writeScope, AdmissionView.OBJECT, updateFunction);
    }

    /**
     * Like {@link #write(WriteTarget, WriteScope, UpdateFunction)}, but {@code view} determines
     * which object admission sees.
     */
    public WriteResult write(
            WriteTarget target,
            WriteScope writeScope,
            AdmissionView view,
            UpdateFunction updateFunction) {
        StoredObject old = target.resource().readCached(target.key());
        boolean newest = old == null;
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var effects = new WriteSideEffects();
                switch (attempt(target, writeScope, view, updateFunction, old, effects)) {
                    case ConditionalWriteResult.Done(StoredObject stored) -> {
                        // A no-op write skips the compare-and-set, so check that the cached object
                        // was not stale.
                        boolean isCurrent = newest || stored.revision() != revision(old);
                        StoredObject now = isCurrent ? old : target.resource().read(target.key());
                        if (revision(now) == revision(old)) {
                            return new WriteResult(stored, old == null, effects.warnings());
                        }
                        old = now;
                    }
                    case ConditionalWriteResult.Conflict(@Nullable StoredObject current) ->
                            old = current;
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
            WriteScope writeScope,
            AdmissionView view,
            UpdateFunction updateFunction,
            @Nullable StoredObject old,
            WriteSideEffects effects) {
        if (old != null) { // An earlier release may have stored it in another form.
            target.resource().kind().normalizeEmptyFields(old.object());
        }
        ObjectNode object = updateFunction.apply(old == null ? null : old.object());
        if (old == null) {
            if (writeScope != WriteScope.MAIN || !target.subresource().isEmpty()) {
                throw target.notFound();
            }
            permissions.require(target.user(), target.access("create"));
            SystemMetadataGuard.wipe(object);
        } else {
            SystemMetadataGuard.preserve(target, object, old);
        }
        return steps.run(
                new PendingWrite(
                        target,
                        writeScope,
                        view,
                        object,
                        old,
                        updateFunction.recordsFields(),
                        effects));
    }

    private static long revision(@Nullable StoredObject stored) {
        return stored == null ? 0 : stored.revision();
    }
}
