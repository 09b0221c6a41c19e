package dev.kaptan.conformance;

/** Files in the running Pod {@code pod}. */
final class PodFiles {

    private PodFiles() {}

    /** The content as text; empty where there is no such file. */
    static String read(ClusterFixture cluster, String path) {
        return PodExec.run(cluster, "pod", "sh", "-c", "cat " + path + " 2>/dev/null || true");
    }
}
