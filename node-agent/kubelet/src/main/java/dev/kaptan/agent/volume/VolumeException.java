package dev.kaptan.agent.volume;

import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.client.meta.FailureMessage;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Thrown when a volume cannot be set up. The message is shown to the Pod's owner. */
public final class VolumeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private VolumeException(String message, Throwable cause) {
        super(message, cause);
    }

    static VolumeException setUp(String volume, Throwable cause) {
        return of("SetUp", volume, cause);
    }

    /**
     * @param operation upstream's name of the step of mounting that failed
     */
    static VolumeException of(String operation, String volume, Throwable cause) {
        return new VolumeException(
                "MountVolume.%s failed for volume \"%s\" : %s"
                        .formatted(operation, volume, FailureMessage.of(cause)),
                cause);
    }

    /** Creates the error for a volume whose claim cannot be used. */
    static VolumeException unresolved(String volume, Throwable cause) {
        return new VolumeException(
                ("Unable to attach or mount volumes: unmounted volumes=[%1$s], unattached"
                                + " volumes=[], failed to process volumes=[%1$s]: %2$s")
                        .formatted(volume, cause.getMessage()),
                cause);
    }

    /**
     * Runs an operation on each used volume. Reports each failure at once, and throws the first at
     * the end.
     */
    static void forEachVolume(
            Pod pod, BiConsumer<String, String> warnings, Consumer<Volume> operation) {
        VolumeException first = null;
        for (var volume : PodAccessors.usedVolumes(pod)) {
            try {
                operation.accept(volume);
            } catch (VolumeException e) {
                e.report(warnings);
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    void report(BiConsumer<String, String> warnings) {
        warnings.accept("FailedMount", String.valueOf(getMessage()));
    }
}
