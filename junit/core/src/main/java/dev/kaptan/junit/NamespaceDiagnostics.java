package dev.kaptan.junit;

/** No failure of its own: shows the state of the cluster below that of a test. */
final class NamespaceDiagnostics extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NamespaceDiagnostics(String report) {
        super(report, null, false, false);
    }
}
