package dev.kaptan.service.certificate;

/** A certificate request that cannot be read or whose signature is wrong. */
public final class MalformedCsrException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    MalformedCsrException(String message) {
        super(message);
    }
}
