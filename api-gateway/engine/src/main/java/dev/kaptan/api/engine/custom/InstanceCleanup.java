package dev.kaptan.api.engine.custom;

import static dev.kaptan.api.model.builtin.extension.DefinitionCondition.TERMINATING;

import dev.kaptan.api.engine.cache.CachedObject;
import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.ResourceRegistry;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.store.StoreException;
import dev.kaptan.api.engine.write.DeletionOptions;
import dev.kaptan.api.engine.write.ObjectDeletion;
import dev.kaptan.api.engine.write.Target;
import dev.kaptan.api.model.builtin.extension.DefinitionCondition;
import dev.kaptan.api.model.builtin.extension.DefinitionStrategy;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.service.concurrent.WaitingThreads;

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
final class InstanceCleanup implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceCleanup.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);

    private static final DefinitionCondition IN_PROGRESS =
            new DefinitionCondition(
                    TERMINATING,
                    true,
                    "InstanceDeletionInProgress",
                    "CustomResource deletion is in progress");
    private static final DefinitionCondition COMPLETED =
            new DefinitionCondition(
                    TERMINATING, false, "InstanceDeletionCompleted", "removed all instances");
    private static final DefinitionCondition NEVER_ESTABLISHED =
            new DefinitionCondition(
                    TERMINATING, false, "NeverEstablished", "resource was never established");

    private final ResourceRegistry registry;
    private final CustomKinds kinds;
    private final DefinitionWriter writer;
    private final ObjectDeletion deletion;
    private final Clock clock;
    private final Map<String, Thread> running = new ConcurrentHashMap<>();

    InstanceCleanup(
            ResourceRegistry registry,
            CustomKinds kinds,
            DefinitionWriter writer,
            ObjectDeletion deletion,
            Clock clock) {
        this.registry = registry;
        this.kinds = kinds;
        this.writer = writer;
        this.deletion = deletion;
        this.clock = clock;
    }

    /** Begins with a definition unless that has happened already. */
    void begin(Definition definition) {
        running.computeIfAbsent(
                definition.uid(),
                uid ->
                        WaitingThreads.builder()
                                .name("cleanup " + definition.name())
                                .start(() -> run(definition)));
    }

    @Override
    public void close() {
        running.values().forEach(Thread::interrupt);
    }

    private void run(Definition definition) {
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
    private boolean attempted(Definition definition) {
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

    private boolean deletedAll(Definition definition) {
        return served(definition)
                .map(this::deletedAll)
                .orElseGet(() -> registry.withUnserved(kinds.stored(definition), this::deletedAll));
    }

    /** Deletes what is not being deleted yet; whether there was nothing at all. */
    private boolean deletedAll(Resource resource) {
        List<CachedObject> left = resource.cache().consistent().all(resource.prefix(""));
        for (CachedObject object : left) {
            ObjectNode tree = object.tree();
            if (!Meta.deleting(tree)) {
                delete(resource, tree);
            }
        }
        return left.isEmpty();
    }

    /** Any version will do; a definition may have none that is served. */
    private Optional<Resource> served(Definition definition) {
        Resources served = registry.current();
        return served.kinds().versions(definition.group()).stream()
                .map(version -> served.find(definition.group(), version, definition.plural()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    private void delete(Resource resource, ObjectNode object) {
        var target =
                new Target(
                        resource,
                        "",
                        Meta.namespace(object),
                        Meta.name(object),
                        DefinitionWriter.SELF,
                        DefinitionWriter.MANAGER,
                        false);
        try {
            deletion.delete(target, DeletionOptions.NONE);
        } catch (ApiException e) {
            if (!e.reason().equals("NotFound")) {
                throw e;
            }
        }
    }

    private boolean failed(Definition definition, RuntimeException cause) {
        LOG.warn("objects of {} are not deleted yet: {}", definition.name(), cause.getMessage());
        try {
            report(
                    definition,
                    new DefinitionCondition(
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
    private Definition report(Definition definition, DefinitionCondition condition) {
        return writer.write(
                definition,
                now -> {
                    ObjectNode changed = now.tree().deepCopy();
                    condition.putInto(changed, clock.instant());
                    return changed;
                });
    }

    /** Takes the finalizer off, after which the definition goes, unless others hold it. */
    private void release(Definition definition, DefinitionCondition condition) {
        writer.write(
                definition,
                now -> {
                    ObjectNode changed = now.tree().deepCopy();
                    condition.putInto(changed, clock.instant());
                    Meta.setFinalizers(
                            changed,
                            Meta.finalizers(changed).stream()
                                    .filter(each -> !each.equals(DefinitionStrategy.CLEANUP))
                                    .toList());
                    return changed;
                });
    }
}
