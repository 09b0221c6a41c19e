package dev.kaptan.controller.storagemigration;

import dev.kaptan.client.cache.InformerEventHandler;
import dev.kaptan.client.cache.Store;
import dev.kaptan.client.meta.ApiTimestamps;
import dev.kaptan.client.meta.FailureMessage;
import dev.kaptan.client.workqueue.Controller;
import dev.kaptan.controller.dynamic.ApiResource;
import dev.kaptan.controller.dynamic.DiscoveryClient;
import dev.kaptan.controller.dynamic.DynamicClient;
import dev.kaptan.controller.loop.ManagerContext;
import dev.kaptan.helpers.ApiStatus;
import dev.kaptan.plugin.cache.ObjectKey;
import dev.kaptan.plugin.controller.ControlLoop;
import dev.kaptan.plugin.controller.ReconcileResult;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigration;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigrationStatus;
import io.fabric8.kubernetes.api.model.storagemigration.v1.StorageVersionMigrationStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;

/**
 * Carries out StorageVersionMigrations (KEP-4192). It sends each object an empty patch, on which
 * the API server rewrites the object if its stored form is outdated.
 */
public final class StorageVersionMigrationController implements ControlLoop {

    private static final String RUNNING = "Running";
    private static final String SUCCEEDED = "Succeeded";
    private static final String FAILED = "Failed";
    private static final String COMPLETED = "Migration completed";
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** How long a migration waits for its resource, whose CRD may be applied along with it. */
    private static final Duration DISCOVERY_TIMEOUT = Duration.ofMinutes(1);

    private final ManagerContext context;
    private final DynamicClient client;
    private final CrdMigrationStatus crds;
    private final Store<StorageVersionMigration> migrations;
    private final Controller<ObjectKey> controller;

    public StorageVersionMigrationController(ManagerContext shared) {
        context = shared.of("storage-version-migrator-controller");
        client = new DynamicClient(context.client());
        crds = new CrdMigrationStatus(client, context.clock());
        var informer = context.informers().ofOptional(StorageVersionMigration.class);
        migrations = informer.store();
        controller =
                context.controller("storage_version_migrator", 1, migrations::get, this::reconcile);
        informer.handle(
                InformerEventHandler.onAny(
                        migration -> controller.queue().add(ObjectKey.of(migration))));
    }

    @Override
    public void start() {
        controller.start();
    }

    @Override
    public void close() {
        controller.close();
    }

    private ReconcileResult reconcile(ObjectKey key) throws InterruptedException {
        var migration = migrations.get(key);
        if (migration == null || isTrue(migration, SUCCEEDED) || isTrue(migration, FAILED)) {
            return ReconcileResult.done();
        }
        if (!isTrue(migration, RUNNING)) {
            return begin(migration);
        }
        var target = migration.getSpec().getResource();
        String group = Objects.requireNonNullElse(target.getGroup(), "");
        var discovered = new DiscoveryClient(client).resources();
        ApiResource resource =
                discovered.resources().stream()
                        .filter(each ->
                                each.group().equals(group)
                                        && each.plural().equals(target.getResource()))
                        .findFirst()
                        .orElse(null);
        if (resource == null
                && (isRecent(migration)
                        || discovered.failed().stream()
                                .anyMatch(version -> version.startsWith(group + "/")))) {
            return ReconcileResult.requeueAfter(RETRY_DELAY);
        }
        if (resource == null) {
            finish(migration, FAILED, "resource does not exist in discovery");
        } else if (!resource.verbs().containsAll(Set.of("list", "patch"))) {
            finish(migration, FAILED, "resource does not support list and patch");
        } else if (Objects.requireNonNullElse(migration.getStatus().getResourceVersion(), "")
                .isEmpty()) {
            write(
                    migration,
                    new StorageVersionMigrationStatusBuilder(migration.getStatus())
                            .withResourceVersion(client.resourceVersion(resource.path(null)))
                            .build());
        } else {
            migrate(migration, resource);
        }
        return ReconcileResult.done();
    }

    private boolean isRecent(StorageVersionMigration migration) {
        return Instant.parse(migration.getMetadata().getCreationTimestamp())
                .plus(DISCOVERY_TIMEOUT)
                .isAfter(context.clock().instant());
    }

    private static boolean isTrue(StorageVersionMigration migration, String type) {
        return migration.getStatus() != null
                && migration.getStatus().getConditions().stream()
                        .anyMatch(each ->
                                type.equals(each.getType()) && "True".equals(each.getStatus()));
    }

    /** The migrations of one resource take turns, because they share the condition of its CRD. */
    private ReconcileResult begin(StorageVersionMigration migration) throws InterruptedException {
        var target = migration.getSpec().getResource();
        if (migrations.list().stream()
                .anyMatch(other ->
                        other.getSpec().getResource().equals(target) && isTrue(other, RUNNING))) {
            return ReconcileResult.requeueAfter(RETRY_DELAY);
        }
        crds.begin(migration);
        write(
                migration,
                new StorageVersionMigrationStatusBuilder(migration.getStatus())
                        .withConditions(
                                condition(
                                        RUNNING,
                                        "True",
                                        "MigrationRunning",
                                        "The migration is running"))
                        .build());
        return ReconcileResult.done();
    }

    private void migrate(StorageVersionMigration migration, ApiResource resource)
            throws InterruptedException {
        for (var object : client.list(resource.path(null))) {
            var key = ObjectKey.of(object);
            try {
                client.mergePatch(resource.path(key.namespace(), key.name()), "{}");
            } catch (KubernetesClientException rejection) {
                if (ApiStatus.isTransient(rejection.getCode())) {
                    throw rejection;
                }
                finish(
                        migration,
                        FAILED,
                        "cannot rewrite " + key + ": " + FailureMessage.of(rejection));
                return;
            }
        }
        finish(migration, SUCCEEDED, COMPLETED);
    }

    private void finish(StorageVersionMigration migration, String outcome, String message)
            throws InterruptedException {
        crds.finish(migration, outcome.equals(SUCCEEDED));
        write(
                migration,
                new StorageVersionMigrationStatusBuilder(migration.getStatus())
                        .withConditions(
                                condition(RUNNING, "False", "MigrationCompleted", COMPLETED),
                                condition(
                                        outcome,
                                        "True",
                                        "StorageVersionMigration" + outcome,
                                        message))
                        .build());
    }

    private Condition condition(String type, String status, String reason, String message) {
        return new ConditionBuilder()
                .withType(type)
                .withStatus(status)
                .withReason(reason)
                .withMessage(message)
                .withLastTransitionTime(ApiTimestamps.seconds(context.clock().instant()))
                .build();
    }

    private void write(StorageVersionMigration migration, StorageVersionMigrationStatus status) {
        context.client().resource(migration.edit().withStatus(status).build()).updateStatus();
    }
}
