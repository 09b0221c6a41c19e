package dev.kaptan.runtime.docker;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.github.dockerjava.api.model.HostConfig;

import dev.kaptan.runtime.adapter.ContainerDefaults;

import java.util.List;

/** Adds the masked paths of an unprivileged container, which docker-java's model lacks. */
final class MaskingHostConfig extends HostConfig {
    private static final long serialVersionUID = 1L;

    @JsonProperty("MaskedPaths")
    public List<String> maskedPaths() {
        return ContainerDefaults.MASKED_PATHS;
    }
}
