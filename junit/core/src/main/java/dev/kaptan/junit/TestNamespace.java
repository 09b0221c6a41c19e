package dev.kaptan.junit;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** The namespace and client of a single test. */
final class TestNamespace {
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Leaves space for a numeric suffix within the 63 characters of a namespace name. */
    private static final int MAX_PREFIX_LENGTH = 45;

    private final Kaptan cluster;
    private final String name;
    private final KubernetesClient client;

    private TestNamespace(Kaptan cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.client = cluster.client(name);
    }

    /** Creates a namespace named after the test method. */
    static TestNamespace create(Kaptan cluster, String method) {
        var name = label(method) + "-" + NUMBERS.incrementAndGet();
        cluster.createNamespace(name);
        return new TestNamespace(cluster, name);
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

    String name() {
        return name;
    }

    KubernetesClient client() {
        return client;
    }

    /** Returns the namespace's state, to attach to a test failure. */
    NamespaceDiagnosticsException report(String test) {
        return new NamespaceDiagnosticsException(
                "namespace " + name + " after " + test + ":\n" + cluster.report(name));
    }

    /** Deletes the namespace without waiting, because its objects cannot affect later tests. */
    void close() {
        cluster.client().namespaces().withName(name).delete();
        client.close();
    }
}
