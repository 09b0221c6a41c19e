package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.HealthCheck;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;

import dev.kaptan.runtime.ContainerResources;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.Device;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.adapter.HostDeviceValidator;
import dev.kaptan.runtime.adapter.RuntimeLabels;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Translates a container spec to a Docker create request. */
final class DockerContainerConfigurer {

    static final String TYPE = "container";

    private final String node;
    private final LogRotation logs;
    private final HostFeatureDetector features;

    DockerContainerConfigurer(String node, LogRotation logs, HostFeatureDetector features) {
        this.node = node;
        this.logs = logs;
        this.features = features;
    }

    CreateContainerCmd fill(
            CreateContainerCmd command,
            String sandboxId,
            RuntimeLabels sandbox,
            ContainerSpec spec) {
        command.withImage(spec.imageId())
                .withName(DockerContainerNames.container(spec.name(), spec.pod(), spec.attempt()))
                .withLabels(labels(sandboxId, spec))
                .withEnv(spec.env().stream().map(v -> v.name() + "=" + v.value()).toList())
                .withStdinOpen(spec.stdin())
                .withStdInOnce(spec.stdinOnce())
                .withTty(spec.tty())
                // Kubernetes ignores an image's HEALTHCHECK.
                .withHealthcheck(new HealthCheck().withTest(List.of("NONE")))
                .withHostConfig(hostConfig(sandboxId, sandbox, spec));
        program(command, spec);
        DockerSecurityOptions.user(spec.security()).ifPresent(command::withUser);
        return command;
    }

    private Map<String, String> labels(String sandboxId, ContainerSpec spec) {
        var labels = RuntimeLabels.of(node, sandboxId, spec);
        labels.put(RuntimeLabels.TYPE, TYPE);
        return labels;
    }

    private static void program(CreateContainerCmd command, ContainerSpec spec) {
        if (spec.command() != null) {
            command.withEntrypoint(spec.command());
        }
        if (spec.args() != null) {
            command.withCmd(spec.args());
        }
        if (spec.workingDir() != null) {
            command.withWorkingDir(spec.workingDir());
        }
        if (spec.stopSignal() != null) {
            command.withStopSignal(spec.stopSignal());
        }
    }

    private HostConfig hostConfig(String sandboxId, RuntimeLabels sandbox, ContainerSpec spec) {
        String join = "container:" + sandboxId;
        var config =
                (spec.security().privileged()
                                ? HostConfig.newHostConfig()
                                : new MaskingHostConfig())
                        .withInit(false)
                        .withNetworkMode(join)
                        .withIpcMode(join)
                        .withMounts(DockerBindMounts.of(spec.mounts()))
                        .withDevices(
                                spec.devices().stream()
                                        .flatMap(DockerContainerConfigurer::device)
                                        .toList())
                        .withLogConfig(logConfig());
        switch (sandbox.pidMode()) {
            case HOST -> config.withPidMode("host");
            case POD -> config.withPidMode(join);
            case CONTAINER -> {
                if (spec.targetContainerId() != null) {
                    config.withPidMode("container:" + spec.targetContainerId());
                }
            }
        }
        if (sandbox.runtimeHandler() != null) {
            config.withRuntime(sandbox.runtimeHandler());
        }
        limit(config, spec.resources());
        features.limitOpenFiles(config);
        DockerSecurityOptions.apply(config, spec.security());
        return config;
    }

    private LogConfig logConfig() {
        return new LogConfig(
                LogConfig.LoggingType.JSON_FILE,
                Map.of("max-size", logs.maxSize(), "max-file", Integer.toString(logs.maxFiles())));
    }

    /**
     * Sets the resource limits. Disables swap by setting the memory-plus-swap limit to the memory
     * limit.
     */
    private void limit(HostConfig config, ContainerResources resources) {
        config.withCpuShares((int) resources.cpuShares())
                .withOomScoreAdj(features.oomScore(resources.oomScoreAdjust()));
        if (resources.cpuQuotaMicros() > 0) {
            config.withCpuQuota(resources.cpuQuotaMicros())
                    .withCpuPeriod(resources.cpuPeriodMicros());
        }
        if (resources.memoryLimitBytes() > 0) {
            config.withMemory(resources.memoryLimitBytes())
                    .withMemorySwap(resources.memoryLimitBytes());
        }
    }

    private static Stream<com.github.dockerjava.api.model.Device> device(Device device) {
        return switch (device) {
            case Device.DeviceNode(var host, var container, var permissions) ->
                    Stream.of(
                            new com.github.dockerjava.api.model.Device(
                                    permissions, container, HostDeviceValidator.require(host)));
            case Device.RuntimeAnnotation ignored -> Stream.empty();
            case Device.CdiDevice(var name) ->
                    throw ContainerRuntimeException.of(
                            ContainerRuntimeException.Kind.CREATE,
                            "this engine does not support CDI devices, such as " + name);
        };
    }
}
