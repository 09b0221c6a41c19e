package dev.kaptan.conformance;

/** Reads files in the running Pod named {@code pod}. */
final class PodFileReader {

    private PodFileReader() {}

    /** Returns the file's text, or an empty string if it does not exist. */
    static String read(ClusterFixture cluster, String path) {
        return PodExec.run(cluster, "pod", "sh", "-c", "cat " + path + " 2>/dev/null || true");
    }
}
