package dev.kaptan.runtime;

/** An isolated test node on an existing engine; closing it removes everything it created. */
public interface NodeUnderTest extends AutoCloseable {

    /** Opens a runtime that has the {@link TestSpecs#BUSYBOX} image. */
    ContainerRuntime open();

    /** A range for {@link ContainerRuntime#updatePodCidr}. */
    String podCidr();

    @Override
    void close();
}
