package dev.kaptan.api.engine.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.AdmissionRequest.Operation;
import dev.kaptan.api.engine.admission.Effects;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.object.Uids;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.engine.resource.Written;
import dev.kaptan.api.engine.store.StoreException;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.ObjectRules;
import dev.kaptan.api.model.kind.PartStrategy;
import dev.kaptan.api.model.names.Names;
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
    Written run(Draft draft) {
        try (Effects effects = draft.effects()) {
            applyDefaults(draft);
            DuplicateOwners.drop(draft);
            FieldRecords.update(draft, clock);
            draft.view().mutate(admission, draft.admission());
            Draft prepared = prepare(draft);
            allocate(prepared);
            validate(prepared);
            draft.view().validate(admission, prepared.admission());
            if (prepared.part() == Part.MAIN) {
                prepared.kind().strategy().canonicalize(prepared.object());
            }
            Written written = write(prepared);
            if (written instanceof Written.Done) {
                effects.keep();
            }
            return written;
        }
    }

    private static Written write(Draft draft) {
        try {
            return attempt(draft);
        } catch (StoreException e) {
            if (e.reason() == StoreException.Reason.UNAVAILABLE) {
                draft.effects().leave();
            }
            throw e;
        }
    }

    private static void applyDefaults(Draft draft) {
        if (draft.part() != Part.AS_COMPUTED) {
            ObjectRules.applyDefaults(draft.kind(), draft.object());
        }
    }

    private Draft prepare(Draft draft) {
        KindStrategy strategy = draft.kind().strategy();
        ObjectNode object = draft.object();
        ObjectNode old = draft.oldObject();
        if (old == null) {
            Draft identified = identify(draft);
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

    private Draft identify(Draft draft) {
        ObjectNode metadata = Meta.of(draft.object());
        metadata.put("uid", Uids.next(random));
        metadata.put("creationTimestamp", Meta.format(clock.instant()));
        String prefix = metadata.path("generateName").asString("");
        if (Meta.name(draft.object()).isEmpty()) {
            if (!prefix.isEmpty()) {
                metadata.put("name", Names.generate(prefix, random));
            } else if (draft.kind().strategy().namedByServer()) {
                metadata.put("name", Uids.next(random));
            }
        }
        return draft.named(Meta.name(draft.object()));
    }

    private void allocate(Draft draft) {
        allocator.allocate(
                draft.finishesDeletion()
                        ? draft.target()
                                .admission(
                                        Operation.DELETE, null, draft.oldObject(), draft.effects())
                        : draft.admission());
    }

    private static void validate(Draft draft) {
        Kind kind = draft.kind();
        ObjectNode object = draft.object();
        ObjectNode old = draft.oldObject();
        List<Cause> causes = causes(draft, object, old);
        if (!causes.isEmpty()) {
            throw draft.target().invalid(causes);
        }
        if (draft.part() == Part.MAIN) {
            draft.effects().warn(kind.strategy().warnings(object, old));
        }
    }

    private static PartStrategy subresource(Draft draft) {
        String name = draft.target().subresource();
        return Objects.requireNonNull(draft.kind().strategy().part(name), name);
    }

    private static List<Cause> causes(Draft draft, ObjectNode object, @Nullable ObjectNode old) {
        Kind kind = draft.kind();
        if (old == null) {
            return ObjectRules.validateCreate(kind, object);
        }
        return switch (draft.part()) {
            case MAIN -> ObjectRules.validateUpdate(kind, object, old);
            case STATUS -> ObjectRules.validateStatusUpdate(kind, object, old);
            case SUBRESOURCE -> subresource(draft).validate(object, old);
            case AS_COMPUTED -> List.of();
        };
    }

    private static Written attempt(Draft draft) {
        Target target = draft.target();
        Resource resource = target.resource();
        ObjectNode object = draft.object();
        Stored old = draft.old();
        if (old != null && object.equals(old.object())) {
            return new Written.Done(old);
        }
        if (target.dryRun()) {
            return rehearse(draft);
        }
        long expected = old == null ? 0 : old.revision();
        return draft.finishesDeletion()
                ? resource.delete(target.key(), object, expected)
                : resource.write(target.key(), object, expected);
    }

    private static Written rehearse(Draft draft) {
        Stored old = draft.old();
        if (old != null) {
            return new Written.Done(new Stored(draft.object(), old.revision()));
        }
        Stored existing = draft.target().resource().read(draft.target().key());
        return existing == null
                ? new Written.Done(new Stored(draft.object(), 0))
                : new Written.Conflict(existing);
    }
}
