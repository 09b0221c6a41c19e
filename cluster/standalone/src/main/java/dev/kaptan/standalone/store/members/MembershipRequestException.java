package dev.kaptan.standalone.store.members;

/**
 * Thrown when a membership request fails on every endpoint. The message lists each endpoint's
 * error.
 */
public final class MembershipRequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MembershipRequestException(String message) {
        super(message);
    }
}
