package dev.kaptan.scheduler.device;

/**
 * Thrown when a claim or its class is at fault, such as for a selector that fails. It ends the
 * scheduling attempt, because scheduling the Pod on another Node would hide the mistake.
 */
public final class InvalidDeviceRequestException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    InvalidDeviceRequestException(String message) {
        super(message, null, false, false);
    }
}
