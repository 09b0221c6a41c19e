package dev.kaptan.standalone.ports;

/** A port of the host cannot be opened. The message completes a sentence for an Event. */
final class PortRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    PortRefusedException(Exception cause) {
        this(String.valueOf(cause.getMessage()), cause);
    }

    PortRefusedException(String reason, Exception cause) {
        super(reason, cause);
    }
}
