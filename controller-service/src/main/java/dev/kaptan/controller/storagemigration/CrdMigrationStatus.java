package dev.kaptan.controller.storagemigration;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.client.connect.PathSegments;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.controller.dynamic.DynamicClient;

import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigration;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.InstantSource;
import java.util.Objects;

/** Reports a migration on the CRD of its resource, and drops the stored versions that it ended. */
record CrdMigrationStatus(DynamicClient client, InstantSource clock) {
    private static final String TYPE = "StorageMigrating";

    void begin(StorageVersionMigration migration) throws InterruptedException {
        JsonNode crd = crd(migration);
        if (crd != null) {
            String message = "Migration %s is running".formatted(migration.getMetadata().getName());
            write(migration, patch(crd, "True", "MigrationRunning", message));
        }
    }

    void finish(StorageVersionMigration migration, boolean succeeded) throws InterruptedException {
        JsonNode crd = crd(migration);
        if (crd != null) {
            write(
                    migration,
                    succeeded
                            ? success(crd)
                            : patch(crd, "False", "MigrationFailed", "The migration has failed"));
        }
    }

    /** A change of the CRD during the migration may have stored objects in another version. */
    private ObjectNode success(JsonNode crd) {
        boolean unchanged =
                Json.objectsAt(crd, "status", "conditions").stream()
                        .anyMatch(each ->
                                isOwn(each)
                                        && each.path("observedGeneration").asLong(0)
                                                == generation(crd));
        ObjectNode patch =
                patch(
                        crd,
                        "False",
                        "MigrationSucceeded",
                        "The migration has succeeded "
                                + (unchanged
                                        ? "and the stored versions have been updated"
                                        : "but the stored versions have not been updated due to a"
                                                + " generation mismatch"));
        if (unchanged) {
            var stored = Json.ensureObject(patch, "status").putArray("storedVersions");
            Json.objectsAt(crd, "spec", "versions").stream()
                    .filter(version -> version.path("storage").asBoolean(false))
                    .forEach(version -> stored.add(Json.text(version, "name")));
        }
        return patch;
    }

    private ObjectNode patch(JsonNode crd, String status, String reason, String message) {
        ObjectNode patch = Json.object();
        patch.putObject("metadata")
                .put("resourceVersion", Json.text(crd, "metadata", "resourceVersion"));
        var conditions = patch.putObject("status").putArray("conditions");
        Json.objectsAt(crd, "status", "conditions").stream()
                .filter(each -> !isOwn(each))
                .forEach(conditions::add);
        conditions
                .addObject()
                .put("type", TYPE)
                .put("status", status)
                .put("reason", reason)
                .put("message", message)
                .put("observedGeneration", generation(crd))
                .put("lastTransitionTime", ApiTimestamps.seconds(clock.instant()));
        return patch;
    }

    private static boolean isOwn(JsonNode condition) {
        return Json.text(condition, "type").equals(TYPE);
    }

    private static long generation(JsonNode crd) {
        return Json.at(crd, "metadata", "generation").asLong();
    }

    private @Nullable JsonNode crd(StorageVersionMigration migration) throws InterruptedException {
        String path = path(migration);
        return client.get(path) == null ? null : Json.parse(client.text(path));
    }

    private void write(StorageVersionMigration migration, ObjectNode patch)
            throws InterruptedException {
        client.mergePatch(path(migration) + "/status", patch.toString());
    }

    private static String path(StorageVersionMigration migration) {
        var target = migration.getSpec().getResource();
        return "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/"
                + PathSegments.encode(
                        target.getResource()
                                + "."
                                + Objects.requireNonNullElse(target.getGroup(), ""));
    }
}
