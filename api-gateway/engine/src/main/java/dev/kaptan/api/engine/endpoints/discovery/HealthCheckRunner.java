package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Runs the server's health checks. Only the requested checks run, because a KMS plugin may be slow.
 */
public final class HealthCheckRunner {

    static final String PING = "ping";
    static final String STORE = "etcd";
    static final String KMS_PROVIDERS = "kms-providers";
    static final String DISK_SPACE = "disk-space";
    static final String SHUTDOWN = "shutdown";

    private final KeyValueStore store;
    private final ValueTransformer values;
    private final Supplier<List<String>> unsyncedResources;
    private volatile boolean stopping;

    /**
     * Creates the runner.
     *
     * @param unsyncedResources supplies the resources whose caches have not synced yet
     */
    public HealthCheckRunner(
            KeyValueStore store,
            ValueTransformer values,
            Supplier<List<String>> unsyncedResources) {
        this.store = store;
        this.values = values;
        this.unsyncedResources = unsyncedResources;
    }

    /** Runs the checks whose names match the predicate. */
    public List<HealthCheck> of(Predicate<String> selected) {
        var checks = new ArrayList<HealthCheck>();
        if (selected.test(PING)) {
            checks.add(new HealthCheck(PING, ""));
        }
        if (selected.test(STORE)) {
            checks.add(new HealthCheck(STORE, storeFailure()));
        }
        String disk = selected.test(DISK_SPACE) ? store.diskFailure() : null;
        if (disk != null) {
            checks.add(new HealthCheck(DISK_SPACE, disk));
        }
        String plugins = selected.test(KMS_PROVIDERS) ? values.pluginFailure() : null;
        if (plugins != null) {
            // Health endpoints are public, so the KMS plugin's error goes only to the log.
            checks.add(new HealthCheck(KMS_PROVIDERS, plugins.isEmpty() ? "" : "reason withheld"));
        }
        if (selected.test("informer-sync")) {
            checks.add(new HealthCheck("informer-sync", cacheSyncFailure()));
        }
        if (selected.test(SHUTDOWN)) {
            checks.add(new HealthCheck(SHUTDOWN, stopping ? "process is shutting down" : ""));
        }
        return checks;
    }

    /** Makes the {@link #SHUTDOWN} check fail from now on. */
    public void announceShutdown() {
        stopping = true;
    }

    /** Returns the store's error, or an empty string if it responds. */
    public String storeFailure() {
        try {
            store.currentRevision();
            return "";
        } catch (StoreException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Returns an error that lists the unsynced caches, or an empty string. Caches that wait for a
     * KMS plugin are ignored, because the KMS check reports that and other resources are still
     * served.
     */
    private String cacheSyncFailure() {
        List<String> missing =
                unsyncedResources.get().stream()
                        .filter(resource -> !values.waitsForPlugin(resource))
                        .toList();
        return missing.isEmpty() ? "" : "not filled yet: " + missing;
    }
}
