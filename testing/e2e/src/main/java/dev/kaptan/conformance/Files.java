package dev.kaptan.conformance;

/** Files in the running Pod {@code pod}. */
final class Files {

    private Files() {}

    /** The content as text; empty where there is no such file. */
    static String read(Cluster cluster, String path) {
        return Exec.run(cluster, "pod", "sh", "-c", "cat " + path + " 2>/dev/null || true");
    }
}
