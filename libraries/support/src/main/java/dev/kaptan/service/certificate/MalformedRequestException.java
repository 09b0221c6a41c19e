package dev.kaptan.service.certificate;

/** A certificate request that cannot be read or whose signature is wrong. */
public final class MalformedRequestException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    MalformedRequestException(String message) {
        super(message);
    }
}
