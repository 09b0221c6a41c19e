package dev.kaptan.helpers.x509;

/** Thrown with Go's message for a certificate, request or key that Go would not parse. */
public final class MalformedX509Exception extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    MalformedX509Exception(String problem) {
        super("x509: " + problem);
    }

    static void require(boolean valid, String problem) {
        if (!valid) {
            throw new MalformedX509Exception(problem);
        }
    }
}
