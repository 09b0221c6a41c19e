package dev.kaptan.runtime.cri;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.cri.api.Cri.StatusRequest;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import org.jspecify.annotations.Nullable;

/**
 * Chooses the parent cgroup of a sandbox. With the systemd cgroup driver, containerd has no usable
 * default: it needs the name of a slice.
 *
 * @param configured the parent from the settings, or null
 */
record CriCgroupParent(CriClient criClient, @Nullable String configured) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * Returns the parent, or an empty string for the engine's default.
     *
     * @param handler the engine's name for the runtime handler; empty for its default
     */
    String of(String handler) {
        if (configured != null) {
            return "/" + configured;
        }
        return driver(handler) == CgroupDriver.SYSTEMD ? "/kubepods.slice" : "";
    }

    /** Reads the driver from containerd's configuration. That of other engines is unknown. */
    CgroupDriver driver(String handler) {
        if (configured != null) {
            return CgroupDriver.CGROUPFS;
        }
        // The CRI's RuntimeConfig call also reports the driver, but only from containerd 2.0.
        var request = StatusRequest.newBuilder().setVerbose(true).build();
        var status = criClient.runtime(Kind.CREATE, cri -> cri.status(request));
        try {
            var containerd =
                    JSON.readTree(status.getInfoOrDefault("config", "{}")).path("containerd");
            if (containerd.isMissingNode()) {
                return CgroupDriver.UNKNOWN;
            }
            var name = handler.isEmpty() ? containerd.path("defaultRuntimeName").asText() : handler;
            return containerd.path("runtimes").path(name).at("/options/SystemdCgroup").asBoolean()
                    ? CgroupDriver.SYSTEMD
                    : CgroupDriver.CGROUPFS;
        } catch (JsonProcessingException e) {
            throw ContainerRuntimeException.of(
                    Kind.CREATE, "the engine's configuration is not valid JSON", e);
        }
    }
}
