package dev.kaptan.agent.reference;

import io.fabric8.kubernetes.api.model.FileKeySelector;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

/** Reads the files from which containers take environment variables. */
@FunctionalInterface
public interface EnvFileSource {

    /**
     * Returns the content of the selected file, which is empty if the file does not exist. Returns
     * null if the node has no volumes to read from.
     *
     * @throws PodConfigException if the file cannot be read
     */
    @Nullable String read(Pod pod, FileKeySelector selector);
}
