package dev.kaptan.api.engine.extension.crd;

import static dev.kaptan.api.model.builtin.extension.JsonStatusCondition.TERMINATING;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.rest.write.DeletionOptions;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.extension.CrdStrategy;
import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.helpers.time.Backoff;
import dev.kaptan.service.concurrent.BlockingIoThreads;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Deletes all objects of a terminating CRD, waits until they are gone, and then removes the CRD's
 * finalizer. Each CRD has its own thread, because its objects' finalizers can block it
 * indefinitely.
 */
final class CrdFinalizer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CrdFinalizer.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(20);
    private static final Duration MAX_BACKOFF = Duration.ofSeconds(2);

    private static final JsonStatusCondition IN_PROGRESS =
            new JsonStatusCondition(
                    TERMINATING,
                    true,
                    "InstanceDeletionInProgress",
                    "CustomResource deletion is in progress");
    private static final JsonStatusCondition COMPLETED =
            new JsonStatusCondition(
                    TERMINATING, false, "InstanceDeletionCompleted", "removed all instances");
    private static final JsonStatusCondition NEVER_ESTABLISHED =
            new JsonStatusCondition(
                    TERMINATING, false, "NeverEstablished", "resource was never established");

    private final ResourceRegistry registry;
    private final CrdKindFactory kinds;
    private final CrdStatusWriter writer;
    private final ObjectDeleter deletion;
    private final Clock clock;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    CrdFinalizer(
            ResourceRegistry registry,
            CrdKindFactory kinds,
            CrdStatusWriter writer,
            ObjectDeleter deletion,
            Clock clock) {
        this.registry = registry;
        this.kinds = kinds;
        this.writer = writer;
        this.deletion = deletion;
        this.clock = clock;
    }

    /** Starts the cleanup of a CRD unless it is already running. */
    void begin(Crd crd) {
        running.computeIfAbsent(
                crd.uid(),
                uid ->
                        BlockingIoThreads.builder()
                                .name("cleanup " + crd.name())
                                .start(() -> run(crd)));
    }

    @Override
    public void close() {
        running.values().forEach(Thread::interrupt);
    }

    private void run(Crd crd) {
        try {
            Duration pause = INITIAL_BACKOFF;
            while (!tryFinalize(crd)) {
                Thread.sleep(pause);
                pause = Backoff.doubled(pause, MAX_BACKOFF);
            }
        } catch (InterruptedException closed) {
            LOG.debug("the cleanup of {} is interrupted", crd.name());
        } finally {
            running.remove(crd.uid());
        }
    }

    /** Makes one cleanup attempt; returns whether the cleanup is complete. */
    private boolean tryFinalize(Crd crd) {
        try {
            if (!crd.established()) {
                removeFinalizer(crd, NEVER_ESTABLISHED);
                return true;
            }
            if (deleteAllInstances(report(crd, IN_PROGRESS))) {
                removeFinalizer(crd, COMPLETED);
                return true;
            }
            return false;
        } catch (ApiException e) {
            return e.reason().equals("NotFound") || failed(crd, e);
        } catch (StoreException e) {
            return failed(crd, e);
        }
    }

    private boolean deleteAllInstances(Crd crd) {
        return served(crd)
                .map(this::deleteAllInstances)
                .orElseGet(
                        () -> registry.withUnserved(kinds.stored(crd), this::deleteAllInstances));
    }

    /**
     * Deletes the objects that are not already terminating; returns true if there were no objects
     * at all.
     */
    private boolean deleteAllInstances(ServedResource resource) {
        List<CachedObject> left = resource.cache().consistent().all(resource.prefix(""));
        for (CachedObject object : left) {
            ObjectNode tree = object.tree();
            if (!MetadataFields.isDeleting(tree)) {
                delete(resource, tree);
            }
        }
        return left.isEmpty();
    }

    /** Returns the CRD's resource in any served version, or empty if no version is served. */
    private Optional<ServedResource> served(Crd crd) {
        ServedResources served = registry.current();
        return served.kinds().versions(crd.group()).stream()
                .map(version -> served.find(crd.group(), version, crd.plural()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private void delete(ServedResource resource, ObjectNode object) {
        var target =
                new WriteTarget(
                        resource,
                        "",
                        MetadataFields.namespace(object),
                        MetadataFields.name(object),
                        CrdStatusWriter.SELF,
                        CrdStatusWriter.MANAGER,
                        false);
        try {
            deletion.delete(target, DeletionOptions.NONE);
        } catch (ApiException e) {
            if (!e.reason().equals("NotFound")) {
                throw e;
            }
        }
    }

    private boolean failed(Crd crd, RuntimeException cause) {
        LOG.warn("Failed to delete the objects of CRD {}: {}", crd.name(), cause.getMessage());
        try {
            report(
                    crd,
                    new JsonStatusCondition(
                            TERMINATING,
                            true,
                            "InstanceDeletionFailed",
                            "could not issue all deletes: " + cause.getMessage()));
        } catch (ApiException | StoreException e) {
            LOG.debug("Failed to write the status of CRD {}: {}", crd.name(), e.getMessage());
        }
        return false;
    }

    /** Sets the condition and returns the whole updated CRD. */
    private Crd report(Crd crd, JsonStatusCondition condition) {
        return writer.write(
                crd,
                now -> {
                    ObjectNode changed = now.tree().deepCopy();
                    condition.setOn(changed, clock.instant());
                    return changed;
                });
    }

    /**
     * Removes the cleanup finalizer, after which the CRD is deleted unless it has other finalizers.
     */
    private void removeFinalizer(Crd crd, JsonStatusCondition condition) {
        writer.write(
                crd,
                now -> {
                    ObjectNode changed = now.tree().deepCopy();
                    condition.setOn(changed, clock.instant());
                    MetadataFields.setFinalizers(
                            changed,
                            MetadataFields.finalizers(changed).stream()
                                    .filter(each -> !each.equals(CrdStrategy.CLEANUP_FINALIZER))
                                    .toList());
                    return changed;
                });
    }
}
