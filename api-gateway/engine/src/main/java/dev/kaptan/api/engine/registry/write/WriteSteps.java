package dev.kaptan.api.engine.registry.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.Uids;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.names.NameGenerator;
import dev.kaptan.api.model.status.Status.Cause;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;

/**
 * The steps of a write behind the client's change, in their order. Policies see an object that is
 * complete: what the kind prepares and the cluster allocates is in it. Owners of fields are
 * recorded before admission, as upstream does, so that clients do not own what it adds.
 */
final class WriteSteps {

    private final AdmissionChain admission;
    private final Allocator allocator;
    private final Clock clock;
    private final RandomGenerator random;

    WriteSteps(AdmissionChain admission, Allocator allocator, Clock clock, RandomGenerator random) {
        this.admission = admission;
        this.allocator = allocator;
        this.clock = clock;
        this.random = random;
    }

    /** Writes the draft if the object is still as it was. */
    ConditionalWriteResult run(PendingWrite draft) {
        try (WriteSideEffects effects = draft.effects()) {
            applyDefaults(draft);
            OwnerReferenceDeduplicator.drop(draft);
            ManagedFieldsRecorder.update(draft, clock);
            draft.view().mutate(admission, draft.admission());
            PendingWrite prepared = prepare(draft);
            allocate(prepared);
            validate(prepared);
            draft.view().validate(admission, prepared.admission());
            if (prepared.part() == WriteScope.MAIN) {
                prepared.kind().strategy().canonicalize(prepared.object());
            }
            ConditionalWriteResult written = write(prepared);
            if (written instanceof ConditionalWriteResult.Done) {
                effects.keep();
            }
            return written;
        }
    }

    private static ConditionalWriteResult write(PendingWrite draft) {
        try {
            return attempt(draft);
        } catch (StoreException e) {
            if (e.reason() == StoreException.Reason.UNAVAILABLE) {
                draft.effects().leave();
            }
            throw e;
        }
    }

    private static void applyDefaults(PendingWrite draft) {
        if (draft.part() != WriteScope.AS_COMPUTED) {
            ObjectValidation.applyDefaults(draft.kind(), draft.object());
        }
    }

    private PendingWrite prepare(PendingWrite draft) {
        KindStrategy strategy = draft.kind().strategy();
        ObjectNode object = draft.object();
        ObjectNode old = draft.oldObject();
        if (old == null) {
            PendingWrite identified = identify(draft);
            strategy.prepareForCreate(object);
            return identified;
        }
        switch (draft.part()) {
            case MAIN -> strategy.prepareForUpdate(object, old);
            case STATUS -> strategy.prepareForStatusUpdate(object, old);
            case SUBRESOURCE -> subresource(draft).prepare(object, old);
            case AS_COMPUTED -> {}
        }
        return draft;
    }

    private PendingWrite identify(PendingWrite draft) {
        ObjectNode metadata = MetadataFields.of(draft.object());
        metadata.put("uid", Uids.next(random));
        metadata.put("creationTimestamp", MetadataFields.format(clock.instant()));
        String prefix = metadata.path("generateName").asString("");
        if (MetadataFields.name(draft.object()).isEmpty()) {
            if (!prefix.isEmpty()) {
                metadata.put("name", NameGenerator.generate(prefix, random));
            } else if (draft.kind().strategy().namedByServer()) {
                metadata.put("name", Uids.next(random));
            }
        }
        return draft.named(MetadataFields.name(draft.object()));
    }

    private void allocate(PendingWrite draft) {
        allocator.allocate(
                draft.finishesDeletion()
                        ? draft.target()
                                .admission(
                                        Operation.DELETE, null, draft.oldObject(), draft.effects())
                        : draft.admission());
    }

    private static void validate(PendingWrite draft) {
        Kind kind = draft.kind();
        ObjectNode object = draft.object();
        ObjectNode old = draft.oldObject();
        List<Cause> causes = causes(draft, object, old);
        if (!causes.isEmpty()) {
            throw draft.target().invalid(causes);
        }
        if (draft.part() == WriteScope.MAIN) {
            draft.effects().warn(kind.strategy().warnings(object, old));
        }
    }

    private static SubresourceStrategy subresource(PendingWrite draft) {
        String name = draft.target().subresource();
        return Objects.requireNonNull(draft.kind().strategy().part(name), name);
    }

    private static List<Cause> causes(PendingWrite draft, ObjectNode object, @Nullable ObjectNode old) {
        Kind kind = draft.kind();
        if (old == null) {
            return ObjectValidation.validateCreate(kind, object);
        }
        return switch (draft.part()) {
            case MAIN -> ObjectValidation.validateUpdate(kind, object, old);
            case STATUS -> ObjectValidation.validateStatusUpdate(kind, object, old);
            case SUBRESOURCE -> subresource(draft).validate(object, old);
            case AS_COMPUTED -> List.of();
        };
    }

    private static ConditionalWriteResult attempt(PendingWrite draft) {
        WriteTarget target = draft.target();
        ServedResource resource = target.resource();
        ObjectNode object = draft.object();
        StoredObject old = draft.old();
        if (old != null && object.equals(old.object())) {
            return new ConditionalWriteResult.Done(old);
        }
        if (target.dryRun()) {
            return rehearse(draft);
        }
        long expected = old == null ? 0 : old.revision();
        return draft.finishesDeletion()
                ? resource.delete(target.key(), object, expected)
                : resource.write(target.key(), object, expected);
    }

    private static ConditionalWriteResult rehearse(PendingWrite draft) {
        StoredObject old = draft.old();
        if (old != null) {
            return new ConditionalWriteResult.Done(new StoredObject(draft.object(), old.revision()));
        }
        StoredObject existing = draft.target().resource().read(draft.target().key());
        return existing == null
                ? new ConditionalWriteResult.Done(new StoredObject(draft.object(), 0))
                : new ConditionalWriteResult.Conflict(existing);
    }
}
