package dev.kaptan.cli.members;

/** No member of a store did what it was asked for; the message has what each said. */
public final class MembershipRequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MembershipRequestException(String message) {
        super(message);
    }
}
