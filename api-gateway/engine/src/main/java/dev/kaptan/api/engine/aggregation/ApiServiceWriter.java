package dev.kaptan.api.engine.aggregation;

import dev.kaptan.api.engine.auth.User;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.write.Change;
import dev.kaptan.api.engine.write.DeletionOptions;
import dev.kaptan.api.engine.write.ObjectDeletion;
import dev.kaptan.api.engine.write.Part;
import dev.kaptan.api.engine.write.Target;
import dev.kaptan.api.engine.write.WritePipeline;
import dev.kaptan.api.model.builtin.extension.DefinitionCondition;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;

/** Writes APIServices as the API server itself; several servers may do so at the same time. */
final class ApiServiceWriter {

    private static final User SELF = User.of("system:apiserver", User.MASTERS_GROUP);
    private static final String MANAGER = "kube-apiserver";

    private final Resource apiServices;
    private final WritePipeline pipeline;
    private final ObjectDeletion deletion;
    private final Clock clock;

    ApiServiceWriter(
            Resource apiServices, WritePipeline pipeline, ObjectDeletion deletion, Clock clock) {
        this.apiServices = apiServices;
        this.pipeline = pipeline;
        this.deletion = deletion;
        this.clock = clock;
    }

    /** Sets a condition; nothing happens where it is there, or the APIService is gone. */
    void report(String name, DefinitionCondition condition) {
        Target target = target("status", name);
        tolerating(
                "NotFound",
                () ->
                        pipeline.write(
                                target,
                                Part.STATUS,
                                Change.ofExisting(target, old -> with(condition, old))));
    }

    private ObjectNode with(DefinitionCondition condition, ObjectNode old) {
        ObjectNode apiService = old.deepCopy();
        if (!condition.isIn(apiService)) {
            condition.putInto(apiService, clock.instant());
        }
        return apiService;
    }

    void create(ObjectNode apiService) {
        tolerating(
                "AlreadyExists",
                () ->
                        pipeline.create(
                                target("", Json.text(apiService, "metadata", "name")), apiService));
    }

    void delete(String name) {
        tolerating("NotFound", () -> deletion.delete(target("", name), DeletionOptions.NONE));
    }

    private Target target(String subresource, String name) {
        return new Target(apiServices, subresource, "", name, SELF, MANAGER, false);
    }

    private static void tolerating(String reason, Runnable write) {
        try {
            write.run();
        } catch (ApiException e) {
            if (!e.reason().equals(reason)) {
                throw e;
            }
        }
    }
}
