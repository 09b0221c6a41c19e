package dev.kaptan.runtime.cri;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;

import dev.kaptan.cri.api.Cri;
import dev.kaptan.cri.api.Cri.RuntimeConfigRequest;
import dev.kaptan.cri.api.Cri.RuntimeConfigResponse;
import dev.kaptan.cri.api.Cri.StatusRequest;
import dev.kaptan.cri.api.RuntimeServiceGrpc.RuntimeServiceBlockingStub;
import dev.kaptan.runtime.CgroupDriver;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerRuntimeException.Kind;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;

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

    /** Reads the driver from containerd's configuration, or asks another engine for it. */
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
                return reportedDriver();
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

    /** KEP-4033, which CRI-O implements since 1.28. */
    private CgroupDriver reportedDriver() {
        var config = criClient.runtime(Kind.CREATE, CriCgroupParent::runtimeConfig);
        if (!config.hasLinux()) {
            return CgroupDriver.UNKNOWN;
        }
        return config.getLinux().getCgroupDriver() == Cri.CgroupDriver.SYSTEMD
                ? CgroupDriver.SYSTEMD
                : CgroupDriver.CGROUPFS;
    }

    private static RuntimeConfigResponse runtimeConfig(RuntimeServiceBlockingStub cri) {
        try {
            return cri.runtimeConfig(RuntimeConfigRequest.getDefaultInstance());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
            return RuntimeConfigResponse.getDefaultInstance();
        }
    }
}
