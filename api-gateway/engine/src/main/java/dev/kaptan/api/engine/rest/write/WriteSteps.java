package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionChain;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.registry.ConditionalWriteResult;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.engine.storage.object.StoredJsonCodec;
import dev.kaptan.api.engine.storage.object.UidGenerator;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.ObjectValidation;
import dev.kaptan.api.model.kind.SubresourceStrategy;
import dev.kaptan.api.model.names.NameGenerator;
import dev.kaptan.api.model.release.DisabledFields;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.release.ReleaseMessages;
import dev.kaptan.api.model.schema.EmptyFields;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.DisabledValues;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The write pipeline steps that run after the update function. Validating admission sees the
 * complete object, including allocated IPs and ports. As upstream, managedFields are updated before
 * admission, so that clients do not own the fields that admission adds.
 */
final class WriteSteps {

    private final KubernetesRelease release;
    private final AdmissionChain admission;
    private final IpAndPortAllocator allocator;
    private final Clock clock;
    private final RandomGenerator random;

    WriteSteps(
            KubernetesRelease release,
            AdmissionChain admission,
            IpAndPortAllocator allocator,
            Clock clock,
            RandomGenerator random) {
        this.release = release;
        this.admission = admission;
        this.allocator = allocator;
        this.clock = clock;
        this.random = random;
    }

    /** Runs all steps and stores the result, unless the stored object has changed meanwhile. */
    ConditionalWriteResult run(PendingWrite pendingWrite) {
        return run(pendingWrite, WriteSteps::write);
    }

    /**
     * Runs all steps for a POST. As upstream, only the store rejects a resourceVersion, so
     * admission's errors precede that one and a dry run succeeds.
     */
    ConditionalWriteResult create(PendingWrite pendingWrite) {
        return run(
                pendingWrite,
                prepared -> {
                    if (!prepared.target().dryRun()
                            && StoredJsonCodec.revisionOf(prepared.object()) != 0) {
                        throw ApiException.unclassified(
                                "resourceVersion should not be set on objects to be created");
                    }
                    return write(prepared);
                });
    }

    private ConditionalWriteResult run(
            PendingWrite pendingWrite, Function<PendingWrite, ConditionalWriteResult> store) {
        try (WriteSideEffects effects = pendingWrite.effects()) {
            applyDefaults(pendingWrite);
            EmptyFields.dropAccepted(
                    pendingWrite.object(), pendingWrite.oldObject(), pendingWrite.kind().schema());
            OwnerReferenceDeduplicator.drop(pendingWrite);
            ManagedFieldsRecorder.update(pendingWrite, release, clock);
            pendingWrite.view().mutate(admission, pendingWrite.admission());
            PendingWrite prepared = completeAsStable(pendingWrite);
            pendingWrite.view().validate(admission, prepared.admission());
            if (prepared.writeScope() == WriteScope.MAIN) {
                prepared.kind().strategy().canonicalize(prepared.object());
            }
            ConditionalWriteResult writeResult = store.apply(prepared);
            if (writeResult instanceof ConditionalWriteResult.Done) {
                effects.commit();
            }
            return writeResult;
        } catch (ApiException e) {
            throw e.afterWarnings(pendingWrite.effects().warnings());
        }
    }

    /** A beta version is completed as the stable one, which acts as upstream's internal version. */
    private PendingWrite completeAsStable(PendingWrite pendingWrite) {
        ServedResource requested = pendingWrite.target().resource();
        if (requested.stable() == requested) {
            return complete(pendingWrite);
        }
        PendingWrite stable = complete(pendingWrite.in(requested.stable()));
        pendingWrite.object().removeAll().setAll(requested.convert(stable.object()));
        return pendingWrite.named(stable.target().name());
    }

    /** Runs the steps between mutating and validating admission. */
    private PendingWrite complete(PendingWrite pendingWrite) {
        PendingWrite prepared = prepare(pendingWrite);
        prepared.kind()
                .strategy()
                .recordTimes(prepared.object(), prepared.oldObject(), clock.instant());
        allocate(prepared);
        prepared.kind().normalizeEmptyFields(prepared.object());
        validate(prepared);
        return prepared;
    }

    private static ConditionalWriteResult write(PendingWrite pendingWrite) {
        try {
            return attemptWithinSizeLimit(pendingWrite);
        } catch (StoreException e) {
            if (e.reason() == StoreException.Reason.UNAVAILABLE) {
                pendingWrite.effects().retainReservations();
            }
            throw e;
        }
    }

    /** As upstream, managedFields give way to the content, unless the write is an apply. */
    private static ConditionalWriteResult attemptWithinSizeLimit(PendingWrite pendingWrite) {
        try {
            return attempt(pendingWrite);
        } catch (StoreException.TooLarge e) {
            if (pendingWrite.recorded()
                    || MetadataFields.of(pendingWrite.object()).remove("managedFields") == null) {
                throw e;
            }
            return attempt(pendingWrite);
        }
    }

    private static void applyDefaults(PendingWrite pendingWrite) {
        if (pendingWrite.writeScope() != WriteScope.AS_COMPUTED) {
            ObjectValidation.applyDefaults(pendingWrite.kind(), pendingWrite.object());
        }
    }

    private PendingWrite prepare(PendingWrite pendingWrite) {
        KindStrategy strategy = pendingWrite.kind().strategy();
        ObjectNode object = pendingWrite.object();
        ObjectNode old = pendingWrite.oldObject();
        if (old == null || !strategy.dropsDisabledFieldsLast()) {
            dropDisabledFields(pendingWrite);
        }
        if (old == null) {
            PendingWrite identified = identify(pendingWrite);
            pendingWrite.effects().warn(strategy.conversionWarnings(object));
            strategy.prepareForCreate(object);
            return identified;
        }
        switch (pendingWrite.writeScope()) {
            case MAIN -> strategy.prepareForUpdate(object, old);
            case STATUS -> strategy.prepareForStatusUpdate(object, old);
            case SUBRESOURCE -> subresource(pendingWrite).prepare(object, old);
            case AS_COMPUTED -> {}
        }
        if (strategy.dropsDisabledFieldsLast()) {
            dropDisabledFields(pendingWrite);
        }
        return pendingWrite;
    }

    private void dropDisabledFields(PendingWrite pendingWrite) {
        if (pendingWrite.kind().isTyped()) {
            DisabledFields.drop(
                    release,
                    pendingWrite.kind().schema(),
                    pendingWrite.object(),
                    pendingWrite.oldObject());
        }
    }

    private PendingWrite identify(PendingWrite pendingWrite) {
        ObjectNode metadata = MetadataFields.of(pendingWrite.object());
        metadata.put("uid", UidGenerator.next(random));
        metadata.put("creationTimestamp", MetadataFields.format(clock.instant()));
        String prefix = metadata.path("generateName").asString("");
        if (MetadataFields.name(pendingWrite.object()).isEmpty()) {
            if (!prefix.isEmpty()) {
                metadata.put("name", NameGenerator.generate(prefix, random));
            } else if (pendingWrite.kind().strategy().generatesMissingName()) {
                metadata.put("name", UidGenerator.next(random));
            }
        }
        return pendingWrite.named(MetadataFields.name(pendingWrite.object()));
    }

    private void allocate(PendingWrite pendingWrite) {
        allocator.allocate(
                pendingWrite.finishesDeletion()
                        ? pendingWrite
                                .target()
                                .admission(
                                        Operation.DELETE,
                                        null,
                                        pendingWrite.oldObject(),
                                        pendingWrite.effects())
                        : pendingWrite.admission());
    }

    private void validate(PendingWrite pendingWrite) {
        Kind kind = pendingWrite.kind();
        ObjectNode object = pendingWrite.object();
        ObjectNode old = pendingWrite.oldObject();
        List<Cause> causes =
                ReleaseMessages.causes(
                        release, builtInName(kind), causes(pendingWrite, object, old));
        if (causes.isEmpty() && kind.isTyped()) {
            causes = DisabledValues.causes(release, object, old);
        }
        if (!causes.isEmpty()) {
            throw pendingWrite.target().invalid(causes);
        }
        if (pendingWrite.writeScope() == WriteScope.MAIN) {
            pendingWrite
                    .effects()
                    .warn(
                            ReleaseMessages.warnings(
                                    release,
                                    builtInName(kind),
                                    kind.strategy().warnings(object, old)));
        } else if (pendingWrite.writeScope() == WriteScope.STATUS) {
            pendingWrite.effects().warn(kind.strategy().statusWarnings(object));
        }
    }

    /** A custom resource may have the kind of a built-in one, without its rules. */
    private static String builtInName(Kind kind) {
        return kind.isTyped() ? kind.kind() : "";
    }

    private static SubresourceStrategy subresource(PendingWrite pendingWrite) {
        String name = pendingWrite.target().subresource();
        return Objects.requireNonNull(
                pendingWrite.kind().strategy().subresourceStrategy(name), name);
    }

    private static List<Cause> causes(
            PendingWrite pendingWrite, ObjectNode object, @Nullable ObjectNode old) {
        Kind kind = pendingWrite.kind();
        if (old == null) {
            return ObjectValidation.validateCreate(kind, object);
        }
        return switch (pendingWrite.writeScope()) {
            case MAIN ->
                    ObjectValidation.validateUpdate(
                            kind, object, old, pendingWrite.effects()::warn);
            case STATUS ->
                    ObjectValidation.validateStatusUpdate(
                            kind, object, old, pendingWrite.effects()::warn);
            case SUBRESOURCE ->
                    ObjectValidation.validateSubresource(
                            kind, subresource(pendingWrite), object, old);
            case AS_COMPUTED -> List.of();
        };
    }

    private static ConditionalWriteResult attempt(PendingWrite pendingWrite) {
        WriteTarget target = pendingWrite.target();
        ServedResource resource = target.resource();
        ObjectNode object = pendingWrite.object();
        StoredObject old = pendingWrite.old();
        if (old != null && isUnchanged(object, old.object()) && !resource.isStale(target.key())) {
            return new ConditionalWriteResult.Done(old);
        }
        if (target.dryRun()) {
            return dryRun(pendingWrite);
        }
        HeapPressureLimit.checkWrite(pendingWrite);
        long expected = old == null ? 0 : old.revision();
        return pendingWrite.finishesDeletion()
                ? resource.delete(target.key(), object, expected)
                : resource.write(target.key(), object, expected);
    }

    /** A write that would only renew the times in {@code managedFields} changes nothing. */
    private static boolean isUnchanged(ObjectNode object, ObjectNode old) {
        return withoutTimes(object).equals(withoutTimes(old));
    }

    private static ObjectNode withoutTimes(ObjectNode object) {
        ObjectNode metadata = Json.object().setAll(MetadataFields.of(object));
        ArrayNode entries = metadata.putArray("managedFields");
        for (ObjectNode entry : Json.objectsAt(object, "metadata", "managedFields")) {
            entries.addObject().setAll(entry).remove("time");
        }
        return Json.object().setAll(object).set("metadata", metadata);
    }

    private static ConditionalWriteResult dryRun(PendingWrite pendingWrite) {
        StoredObject old = pendingWrite.old();
        ServedResource resource = pendingWrite.target().resource();
        ObjectNode object = resource.roundTrip(pendingWrite.object());
        if (old != null) {
            return new ConditionalWriteResult.Done(new StoredObject(object, old.revision()));
        }
        StoredObject existing = resource.read(pendingWrite.target().key());
        return existing == null
                ? new ConditionalWriteResult.Done(new StoredObject(object, 0))
                : new ConditionalWriteResult.Conflict(existing);
    }
}
