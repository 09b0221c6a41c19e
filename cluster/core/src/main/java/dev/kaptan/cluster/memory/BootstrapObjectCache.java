package dev.kaptan.cluster.memory;

import dev.kaptan.api.engine.storage.KeyValueStore;

import java.util.List;

/**
 * The built-in RBAC, priority and flow control objects of the JVM's first cluster. Further clusters
 * start with a copy, which saves them about 150 validated writes.
 */
final class BootstrapObjectCache {

    private static final List<String> RESOURCES =
            List.of(
                    "clusterroles",
                    "clusterrolebindings",
                    "roles",
                    "rolebindings",
                    "priorityclasses",
                    "flowschemas",
                    "prioritylevelconfigurations");

    private static volatile List<KeyValueStore.Entry> entries = List.of();

    private BootstrapObjectCache() {}

    static void copyTo(KeyValueStore empty) {
        entries.forEach(entry -> empty.put(entry.key(), entry.value(), 0));
    }

    /** Fills the cache from the store of an API server that has served no request yet. */
    static void fillFrom(KeyValueStore bootstrapped) {
        if (entries.isEmpty()) {
            entries =
                    RESOURCES.stream()
                            .flatMap(each ->
                                    bootstrapped
                                            .list("/registry/" + each + "/", null, 0, 0)
                                            .entries()
                                            .stream())
                            .toList();
        }
    }
}
