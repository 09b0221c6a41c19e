package dev.kaptan.junit;

import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicLong;

/** The namespace of one test method, and what must be closed when the method ends. */
final class TestScope implements AutoCloseable {

    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Leaves space for a numeric suffix within the 63 characters of a namespace name. */
    private static final int MAX_PREFIX_LENGTH = 45;

    private final Kaptan cluster;
    private final String namespace;
    private final long timelineStart;
    private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();

    /** Creates a namespace that is named after the test method. */
    TestScope(Kaptan cluster, String method) {
        this.cluster = cluster;
        namespace = label(method) + "-" + NUMBERS.incrementAndGet();
        cluster.createNamespace(namespace);
        timelineStart = cluster.backend.timelinePosition();
        add(DefaultClientConfig.enterTest(namespace));
    }

    /**
     * Converts a method name to an RFC 1123 label: {@code runsThreePods} becomes {@code
     * runs-three-pods}.
     */
    static String label(String method) {
        var words =
                method.replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
        var label =
                words.substring(0, Math.min(words.length(), MAX_PREFIX_LENGTH))
                        .replaceAll("-$", "");
        return label.isEmpty() ? "test" : label;
    }

    String namespace() {
        return namespace;
    }

    void add(AutoCloseable resource) {
        resources.push(resource);
    }

    ClusterDiagnostics diagnostics(String test) {
        return ClusterDiagnostics.of(cluster, namespace, timelineStart, test);
    }

    /** Deletes the namespace without waiting, because its objects cannot affect later tests. */
    @Override
    public void close() throws Exception {
        while (!resources.isEmpty()) {
            resources.pop().close();
        }
        cluster.backend.deleteNamespace(namespace);
    }
}
