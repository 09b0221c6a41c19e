package dev.kaptan.scheduler.device;

/** Thrown when devices cannot be allocated on a Node. The messages match kube-scheduler's. */
final class DeviceAllocationException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    DeviceAllocationException(String message) {
        super(message, null, false, false);
    }
}
