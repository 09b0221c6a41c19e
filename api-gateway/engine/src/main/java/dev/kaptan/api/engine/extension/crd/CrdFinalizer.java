package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.write.DeletionOptions;
import dev.kaptan.api.engine.registry.write.ObjectDeletion;
import dev.kaptan.api.engine.registry.write.WriteTarget;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.builtin.extension.CrdCondition;
import dev.kaptan.api.model.builtin.extension.CrdStrategy;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import static dev.kaptan.api.model.builtin.extension.CrdCondition.TERMINATING;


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
 * Deletes all objects of a definition that is being deleted, waits until they are gone, and lets
 * the definition go. Each definition has a thread of its own: finalizers of objects may hold it for
 * as long as they like.
 */
final class CrdFinalizer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CrdFinalizer.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private static final CrdCondition IN_PROGRESS =
            new CrdCondition(
                    TERMINATING,
                    true,
                    "InstanceDeletionInProgress",
                    "CustomResource deletion is in progress");
    private static final CrdCondition COMPLETED =
            new CrdCondition(
                    TERMINATING, false, "InstanceDeletionCompleted", "removed all instances");
    private static final CrdCondition NEVER_ESTABLISHED =
            new CrdCondition(
                    TERMINATING, false, "NeverEstablished", "resource was never established");

    private final ResourceRegistry registry;
    private final CrdKindFactory kinds;
    private final CrdStatusWriter writer;
    private final ObjectDeletion deletion;
    private final Clock clock;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    CrdFinalizer(
            ResourceRegistry registry,
            CrdKindFactory kinds,
            CrdStatusWriter writer,
            ObjectDeletion deletion,
            Clock clock) {
        this.registry = registry;
        this.kinds = kinds;
        this.writer = writer;
        this.deletion = deletion;
        this.clock = clock;
    }

    /** Begins with a definition unless that has happened already. */
    void begin(Crd definition) {
        running.computeIfAbsent(
                definition.uid(),
                uid ->
                        BlockingIoThreads.builder()
                                .name("cleanup " + definition.name())
                                .start(() -> run(definition)));
    }

    @Override
    public void close() {
        running.values().forEach(Thread::interrupt);
    }

    private void run(Crd definition) {
        try {
            Duration pause = FIRST_PAUSE;
            while (!attempted(definition)) {
                Thread.sleep(pause);
                pause = pause.multipliedBy(2);
                pause = pause.compareTo(LONGEST_PAUSE) < 0 ? pause : LONGEST_PAUSE;
            }
        } catch (InterruptedException closed) {
            LOG.debug("the cleanup of {} is interrupted", definition.name());
        } finally {
            running.remove(definition.uid());
        }
    }

    /** Whether nothing is left to do. */
    private boolean attempted(Crd definition) {
        try {
            if (!definition.established()) {
                release(definition, NEVER_ESTABLISHED);
                return true;
            }
            if (deletedAll(report(definition, IN_PROGRESS))) {
                release(definition, COMPLETED);
                return true;
            }
            return false;
        } catch (ApiException e) {
            return e.reason().equals("NotFound") || failed(definition, e);
        } catch (StoreException e) {
            return failed(definition, e);
        }
    }

    private boolean deletedAll(Crd definition) {
        return served(definition)
                .map(this::deletedAll)
                .orElseGet(() -> registry.withUnserved(kinds.stored(definition), this::deletedAll));
    }

    /** Deletes what is not being deleted yet; whether there was nothing at all. */
    private boolean deletedAll(ServedResource resource) {
        List<CachedObject> left = resource.cache().consistent().all(resource.prefix(""));
        for (CachedObject object : left) {
            ObjectNode tree = object.tree();
            if (!MetadataFields.deleting(tree)) {
                delete(resource, tree);
            }
        }
        return left.isEmpty();
    }

    /** Any version will do; a definition may have none that is served. */
    private Optional<ServedResource> served(Crd definition) {
        ServedResources served = registry.current();
        return served.kinds().versions(definition.group()).stream()
                .map(version -> served.find(definition.group(), version, definition.plural()))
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

    private boolean failed(Crd definition, RuntimeException cause) {
        LOG.warn("objects of {} are not deleted yet: {}", definition.name(), cause.getMessage());
        try {
            report(
                    definition,
                    new CrdCondition(
                            TERMINATING,
                            true,
                            "InstanceDeletionFailed",
                            "could not issue all deletes: " + cause.getMessage()));
        } catch (ApiException | StoreException e) {
            LOG.debug("the status of {} is not written: {}", definition.name(), e.getMessage());
        }
        return false;
    }

    /** Returns the whole definition as it is then. */
    private Crd report(Crd definition, CrdCondition condition) {
        return writer.write(
                definition,
                now -> {
                    ObjectNode changed = now.tree().deepCopy();
                    condition.putInto(changed, clock.instant());
                    return changed;
                });
    }

    /** Takes the finalizer off, after which the definition goes, unless others hold it. */
    private void release(Crd definition, CrdCondition condition) {
        writer.write(
                definition,
                now -> {
                    ObjectNode changed = now.tree().deepCopy();
                    condition.putInto(changed, clock.instant());
                    MetadataFields.setFinalizers(
                            changed,
                            MetadataFields.finalizers(changed).stream()
                                    .filter(each -> !each.equals(CrdStrategy.CLEANUP))
                                    .toList());
                    return changed;
                });
    }
}
