package dev.kaptan.service.certificate;

/** Thrown when a certificate signing request cannot be parsed or has an invalid signature. */
public final class MalformedCsrException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    MalformedCsrException(String message) {
        super(message);
    }
}
