package dev.kaptan.junit;

/**
 * A suppressed exception that adds the state of the test's namespace to the stack trace of a failed
 * test.
 */
final class NamespaceDiagnosticsException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NamespaceDiagnosticsException(String report) {
        super(report, null, false, false);
    }
}
