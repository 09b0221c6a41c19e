package dev.kaptan.scheduler.device;

/** No devices are allocated on a Node, for the reason in the message, which is upstream's. */
final class DeviceAllocationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DeviceAllocationException(String message) {
        super(message, null, false, false);
    }
}
