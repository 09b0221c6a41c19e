package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.engine.storage.ValueTransformer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Looks how the server is. Nothing is looked at but what is asked for: a plug-in may be slow. */
public final class HealthChecks {

    static final String PING = "ping";
    static final String STORE = "etcd";
    static final String PLUGINS = "kms-providers";
    static final String SHUTDOWN = "shutdown";

    private final KeyValueStore store;
    private final ValueTransformer values;
    private final Supplier<List<String>> cold;
    private volatile boolean stopping;

    /**
     * @param cold resources that are not in memory yet
     */
    public HealthChecks(KeyValueStore store, ValueTransformer values, Supplier<List<String>> cold) {
        this.store = store;
        this.values = values;
        this.cold = cold;
    }

    /**
     * @param asked of a check's name
     */
    public List<HealthCheck> of(Predicate<String> asked) {
        var checks = new ArrayList<HealthCheck>();
        if (asked.test(PING)) {
            checks.add(new HealthCheck(PING, ""));
        }
        if (asked.test(STORE)) {
            checks.add(new HealthCheck(STORE, storeFailure()));
        }
        String plugins = asked.test(PLUGINS) ? values.pluginFailure() : null;
        if (plugins != null) {
            // Anybody may ask, and the plug-in's own words are for the log.
            checks.add(new HealthCheck(PLUGINS, plugins.isEmpty() ? "" : "reason withheld"));
        }
        if (asked.test("informer-sync")) {
            checks.add(new HealthCheck("informer-sync", missing()));
        }
        if (asked.test(SHUTDOWN)) {
            checks.add(new HealthCheck(SHUTDOWN, stopping ? "process is shutting down" : ""));
        }
        return checks;
    }

    /** Lets {@link #SHUTDOWN} fail from now on. */
    public void announceShutdown() {
        stopping = true;
    }

    /** Why the store does not answer; empty where it does. */
    public String storeFailure() {
        try {
            store.currentRevision();
            return "";
        } catch (StoreException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /** What waits for a plug-in is the plug-in's failure: all the rest is served. */
    private String missing() {
        List<String> missing =
                cold.get().stream().filter(resource -> !values.waitsForPlugin(resource)).toList();
        return missing.isEmpty() ? "" : "not filled yet: " + missing;
    }
}
