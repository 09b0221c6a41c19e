package dev.kaptan.api.engine.extension.aggregation;

import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.DeletionOptions;
import dev.kaptan.api.engine.rest.write.ObjectDeleter;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.model.builtin.extension.JsonStatusCondition;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;

/** Writes APIServices as the API server's own user. Several servers may do so concurrently. */
final class ApiServiceWriter {

    private static final User SELF = User.of("system:apiserver", User.MASTERS_GROUP);
    private static final String MANAGER = "kube-apiserver";

    private final ServedResource apiServices;
    private final WritePipeline pipeline;
    private final ObjectDeleter deletion;
    private final Clock clock;

    ApiServiceWriter(
            ServedResource apiServices,
            WritePipeline pipeline,
            ObjectDeleter deletion,
            Clock clock) {
        this.apiServices = apiServices;
        this.pipeline = pipeline;
        this.deletion = deletion;
        this.clock = clock;
    }

    /** Sets a condition. Does nothing if it is already set or the APIService has been deleted. */
    void report(String name, JsonStatusCondition condition) {
        WriteTarget target = target("status", name);
        ignoringReason(
                "NotFound",
                () ->
                        pipeline.write(
                                target,
                                WriteScope.STATUS,
                                UpdateFunction.ofExisting(target, old -> with(condition, old))));
    }

    private ObjectNode with(JsonStatusCondition condition, ObjectNode old) {
        ObjectNode apiService = old.deepCopy();
        if (!condition.isPresentIn(apiService)) {
            condition.setOn(apiService, clock.instant());
        }
        return apiService;
    }

    void create(ObjectNode apiService) {
        ignoringReason(
                "AlreadyExists",
                () ->
                        pipeline.create(
                                target("", Json.text(apiService, "metadata", "name")), apiService));
    }

    void delete(String name) {
        ignoringReason("NotFound", () -> deletion.delete(target("", name), DeletionOptions.NONE));
    }

    private WriteTarget target(String subresource, String name) {
        return new WriteTarget(apiServices, subresource, "", name, SELF, MANAGER, false);
    }

    private static void ignoringReason(String reason, Runnable write) {
        try {
            write.run();
        } catch (ApiException e) {
            if (!e.reason().equals(reason)) {
                throw e;
            }
        }
    }
}
