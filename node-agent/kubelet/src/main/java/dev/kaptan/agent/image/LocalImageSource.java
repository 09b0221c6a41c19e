package dev.kaptan.agent.image;

import org.jspecify.annotations.Nullable;

/** Images outside the node's engine that Pods may use as if they were on the node. */
@FunctionalInterface
public interface LocalImageSource {

    LocalImageSource NONE = (reference, onImport) -> null;

    /**
     * Copies an image to the node if the source has it, and the node's differs.
     *
     * @param onImport runs before the image is copied
     * @return why the source could not provide the image, or null if there is nothing to report
     * @throws dev.kaptan.runtime.ContainerRuntimeException if the copy fails
     */
    @Nullable String sync(String reference, Runnable onImport);
}
