package dev.kaptan.standalone.members;

/** No member of a store did what it was asked for; the message has what each said. */
public final class MembersFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MembersFailure(String message) {
        super(message);
    }
}
