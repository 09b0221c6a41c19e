package dev.kaptan.agent.volume;

import dev.kaptan.client.meta.FailureMessage;

/** Thrown when a volume cannot be set up. The message is shown to the Pod's owner. */
public final class VolumeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private VolumeException(String message, Throwable cause) {
        super(message, cause);
    }

    private VolumeException(String message) {
        super(message);
    }

    static VolumeException setUp(String volume, Throwable cause) {
        return new VolumeException(
                "MountVolume.SetUp failed for volume \"%s\" : %s"
                        .formatted(volume, FailureMessage.of(cause)),
                cause);
    }

    static VolumeException of(String message) {
        return new VolumeException(message);
    }
}
