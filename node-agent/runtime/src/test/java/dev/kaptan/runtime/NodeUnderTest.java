package dev.kaptan.runtime;

/** A node of its own on an engine that is there; leaves nothing behind. */
public interface NodeUnderTest extends AutoCloseable {

    /**
     * A runtime that has the image of {@link TestSpecs#BUSYBOX}.
     */
    ContainerRuntime open();

    /** A range for {@link ContainerRuntime#updatePodCidr}. */
    String podCidr();

    @Override
    void close();
}
