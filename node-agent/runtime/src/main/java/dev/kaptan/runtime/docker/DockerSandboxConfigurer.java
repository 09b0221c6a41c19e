package dev.kaptan.runtime.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;

import dev.kaptan.runtime.PortMapping;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.adapter.ContainerDefaults;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.builtin.BuiltInImage;
import dev.kaptan.runtime.docker.network.NetworkAssignment;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Translates a sandbox spec to a Docker create request. */
final class DockerSandboxConfigurer {

    static final String TYPE = "podsandbox";

    /**
     * The sandbox's OOM score adjustment, as in the kubelet, so that it is killed after the Pod's
     * containers.
     */
    private static final int OOM_SCORE = -998;

    private final String node;
    private final HostFeatureDetector features;

    DockerSandboxConfigurer(String node, HostFeatureDetector features) {
        this.node = node;
        this.features = features;
    }

    CreateContainerCmd fill(
            CreateContainerCmd command,
            SandboxSpec spec,
            @Nullable NetworkAssignment networkAssignment) {
        String address =
                networkAssignment == null || networkAssignment.address() == null
                        ? null
                        : networkAssignment.address().toString();
        command.withImage(BuiltInImage.PAUSE.reference())
                .withName(DockerContainerNames.sandbox(spec.pod(), spec.attempt()))
                .withLabels(labels(spec, address))
                .withExposedPorts(
                        spec.hostPorts().stream().map(DockerSandboxConfigurer::exposed).toList())
                .withHostConfig(hostConfig(spec, networkAssignment));
        if (address != null) {
            command.withIpv4Address(address);
        }
        if (networkAssignment != null && networkAssignment.ipv6Address() != null) {
            command.withIpv6Address(networkAssignment.ipv6Address().toString());
        }
        if (spec.hostname() != null) {
            command.withHostName(spec.hostname());
        }
        return command;
    }

    private Map<String, String> labels(SandboxSpec spec, @Nullable String address) {
        var labels = RuntimeLabels.of(node, spec);
        labels.put(RuntimeLabels.TYPE, TYPE);
        if (address != null) {
            labels.put(RuntimeLabels.ADDRESS, address);
        }
        return labels;
    }

    private HostConfig hostConfig(SandboxSpec spec, @Nullable NetworkAssignment networkAssignment) {
        var config =
                HostConfig.newHostConfig()
                        .withNetworkMode(
                                networkAssignment == null
                                        ? "host"
                                        : networkAssignment.networkName())
                        .withIpcMode(spec.hostIpc() ? "host" : "shareable")
                        .withOomScoreAdj(features.oomScore(OOM_SCORE))
                        .withCpuShares(2)
                        .withSecurityOpts(
                                features.isSnap()
                                        ? List.of(DockerSecurityOptions.NO_SELINUX)
                                        : List.of(
                                                DockerSecurityOptions.NO_SELINUX,
                                                "no-new-privileges"))
                        .withReadonlyRootfs(true)
                        .withSysctls(sysctls(spec))
                        .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE))
                        .withPortBindings(
                                spec.hostPorts().stream()
                                        .map(DockerSandboxConfigurer::binding)
                                        .toList());
        if (spec.hostPid()) {
            config.withPidMode("host");
        }
        if (spec.cgroupParent() != null) {
            config.withCgroupParent(spec.cgroupParent());
        }
        if (spec.runtimeHandler() != null) {
            config.withRuntime(spec.runtimeHandler());
        }
        return config;
    }

    /** Docker allows pings itself, and knows better whether it runs in a user namespace. */
    private static Map<String, String> sysctls(SandboxSpec spec) {
        var sysctls = new HashMap<>(ContainerDefaults.sysctls(spec));
        sysctls.keySet()
                .removeIf(name ->
                        name.equals(ContainerDefaults.PING_GROUPS)
                                && !spec.sysctls().containsKey(name));
        return sysctls;
    }

    private static ExposedPort exposed(PortMapping mapping) {
        return new ExposedPort(
                mapping.containerPort(),
                switch (mapping.protocol()) {
                    case TCP -> InternetProtocol.TCP;
                    case UDP -> InternetProtocol.UDP;
                    case SCTP -> InternetProtocol.SCTP;
                });
    }

    /**
     * Binds to 0.0.0.0 by default. Docker would otherwise also listen on IPv6, bypassing the node's
     * IPv4 rules.
     */
    private static PortBinding binding(PortMapping mapping) {
        var address = mapping.hostIp() == null ? "0.0.0.0" : mapping.hostIp();
        var host = new Ports.Binding(address, Integer.toString(mapping.hostPort()));
        return new PortBinding(host, exposed(mapping));
    }
}
