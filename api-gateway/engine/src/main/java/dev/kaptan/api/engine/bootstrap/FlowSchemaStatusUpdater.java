package dev.kaptan.api.engine.bootstrap;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Sets upstream's {@code Dangling} condition on each FlowSchema, which reports whether its priority
 * level is missing. Several servers may do so concurrently.
 */
final class FlowSchemaStatusUpdater {

    private static final Logger LOG = LoggerFactory.getLogger(FlowSchemaStatusUpdater.class);

    private final ServedResource schemas;
    private final ServedResource levels;
    private final WritePipeline pipeline;
    private final Clock clock;
    private final User self;
    private final String manager;

    /**
     * The revisions of FlowSchemas whose status update was rejected by a policy or by validation.
     */
    private final Map<String, Long> rejected = new ConcurrentHashMap<>();

    FlowSchemaStatusUpdater(
            ServedResource schemas,
            ServedResource levels,
            WritePipeline pipeline,
            Clock clock,
            User self,
            String manager) {
        this.schemas = schemas;
        this.levels = levels;
        this.pipeline = pipeline;
        this.clock = clock;
        this.self = self;
        this.manager = manager;
    }

    /**
     * Returns the pending status updates in any order. A rejected update is not retried until its
     * FlowSchema changes.
     */
    Stream<Runnable> pendingUpdates() {
        List<CachedObject> all = schemas.cache().withOwnWrites().all(schemas.prefix(""));
        Set<String> present = new HashSet<>();
        all.forEach(schema -> present.add(schema.key()));
        rejected.keySet().retainAll(present);
        return all.stream()
                .filter(schema ->
                        !Long.valueOf(schema.revision()).equals(rejected.get(schema.key())))
                .filter(schema -> {
                    ObjectNode tree = schema.tree();
                    return !condition(tree).isPresentIn(tree);
                })
                .map(schema -> () -> write(schema));
    }

    private JsonStatusCondition condition(ObjectNode schema) {
        String level = Json.text(schema, "spec", "priorityLevelConfiguration", "name");
        boolean missing = levels.cache().withOwnWrites().get(levels.key("", level)) == null;
        return new JsonStatusCondition(
                "Dangling",
                missing,
                missing ? "NotFound" : "Found",
                "This FlowSchema references the PriorityLevelConfiguration object named \"%s\" %s"
                        .formatted(
                                level, missing ? "but there is no such object" : "and it exists"));
    }

    private void write(CachedObject schema) {
        String name = Json.text(schema.tree(), "metadata", "name");
        var target = new WriteTarget(schemas, "status", "", name, self, manager, false);
        try {
            pipeline.write(
                    target,
                    WriteScope.STATUS,
                    UpdateFunction.ofExisting(target, this::withCondition));
        } catch (ApiException e) {
            LOG.debug("Failed to update the status of FlowSchema {}: {}", name, e.getMessage());
            if (e.code() < 500) {
                rejected.put(schema.key(), schema.revision());
            }
        }
    }

    private ObjectNode withCondition(ObjectNode old) {
        ObjectNode schema = old.deepCopy();
        condition(schema).setOn(schema, clock.instant());
        return schema;
    }
}
