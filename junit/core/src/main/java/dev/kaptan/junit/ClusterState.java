package dev.kaptan.junit;

/** No failure of its own: shows the state of the cluster below that of a test. */
final class ClusterState extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ClusterState(String report) {
        super(report, null, false, false);
    }
}
