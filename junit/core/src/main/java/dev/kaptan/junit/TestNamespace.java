package dev.kaptan.junit;

import io.fabric8.kubernetes.client.KubernetesClient;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/** What a single test has of its cluster. */
final class TestNamespace {
    private static final AtomicLong NUMBERS = new AtomicLong();

    /** Leaves room for a number within the 63 characters of a label. */
    private static final int LONGEST = 45;

    private final Kaptan cluster;
    private final String name;
    private final KubernetesClient client;

    private TestNamespace(Kaptan cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.client = cluster.client(name);
    }

    /** Makes one with a name that tells the test's. */
    static TestNamespace create(Kaptan cluster, String method) {
        var name = label(method) + "-" + NUMBERS.incrementAndGet();
        cluster.createNamespace(name);
        return new TestNamespace(cluster, name);
    }

    /** As RFC 1123 wants labels: {@code runsThreePods} becomes {@code runs-three-pods}. */
    static String label(String method) {
        var words =
                method.replaceAll("([a-z0-9])([A-Z])", "$1-$2")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
        var label = words.substring(0, Math.min(words.length(), LONGEST)).replaceAll("-$", "");
        return label.isEmpty() ? "test" : label;
    }

    String name() {
        return name;
    }

    KubernetesClient client() {
        return client;
    }

    /** What the cluster looks like, to stand below a test's failure. */
    NamespaceDiagnostics report(String test) {
        return new NamespaceDiagnostics(
                "namespace " + name + " after " + test + ":\n" + cluster.report(name));
    }

    /** Deletes the namespace without waiting: its objects trouble no later test. */
    void close() {
        cluster.client().namespaces().withName(name).delete();
        client.close();
    }
}
