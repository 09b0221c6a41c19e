package dev.kaptan.runtime.cri;

import com.google.protobuf.InvalidProtocolBufferException;

import dev.kaptan.cri.api.Cri.LinuxPodSandboxConfig;
import dev.kaptan.cri.api.Cri.LinuxSandboxSecurityContext;
import dev.kaptan.cri.api.Cri.NamespaceMode;
import dev.kaptan.cri.api.Cri.NamespaceOption;
import dev.kaptan.cri.api.Cri.PodSandbox;
import dev.kaptan.cri.api.Cri.PodSandboxConfig;
import dev.kaptan.cri.api.Cri.PodSandboxMetadata;
import dev.kaptan.cri.api.Cri.PodSandboxStatus;
import dev.kaptan.cri.api.Cri.Protocol;
import dev.kaptan.cri.api.Cri.UserNamespace;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.PortMapping;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.adapter.ContainerDefaults;
import dev.kaptan.runtime.adapter.RuntimeLabels;
import dev.kaptan.runtime.cri.log.LogFiles;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.List;
import java.util.Objects;

/** Translates a sandbox spec to a CRI PodSandboxConfig. */
final class CriSandboxConfigFactory {

    /**
     * The annotation that stores a sandbox's PodSandboxConfig. CreateContainer needs that config,
     * even after the agent restarts.
     */
    private static final String CONFIG = "dev.kaptan.sandbox-config";

    private final String node;
    private final LogFiles logs;

    CriSandboxConfigFactory(CriSettings settings) {
        this.node = settings.node();
        this.logs = new LogFiles(settings.logDirectory());
    }

    /**
     * Builds the CRI configuration of a sandbox.
     *
     * @param users its user namespace; null for the host's
     */
    PodSandboxConfig config(SandboxSpec spec, @Nullable UserNamespace users, String cgroupParent) {
        var config =
                PodSandboxConfig.newBuilder()
                        .setMetadata(
                                PodSandboxMetadata.newBuilder()
                                        .setNamespace(spec.pod().namespace())
                                        .setName(spec.pod().name())
                                        .setUid(spec.pod().uid())
                                        .setAttempt(spec.attempt()))
                        .setHostname(Objects.requireNonNullElse(spec.hostname(), ""))
                        .setLogDirectory(logs.directory(spec.pod()).toString())
                        .putAllLabels(RuntimeLabels.of(node, spec))
                        .setLinux(linux(spec, users, cgroupParent));
        spec.hostPorts().forEach(port -> config.addPortMappings(mapping(port)));
        return withConfigAnnotation(config.build());
    }

    private LinuxPodSandboxConfig linux(
            SandboxSpec spec, @Nullable UserNamespace users, String cgroupParent) {
        return LinuxPodSandboxConfig.newBuilder()
                .setCgroupParent(cgroupParent)
                .putAllSysctls(ContainerDefaults.sysctls(spec))
                .setSecurityContext(
                        LinuxSandboxSecurityContext.newBuilder()
                                .setNamespaceOptions(namespaces(spec, users))
                                .setReadonlyRootfs(true)
                                .setPrivileged(spec.privileged()))
                .build();
    }

    private static NamespaceOption namespaces(SandboxSpec spec, @Nullable UserNamespace users) {
        var options =
                NamespaceOption.newBuilder()
                        .setNetwork(podOrNode(spec.hostNetwork()))
                        .setIpc(podOrNode(spec.hostIpc()))
                        .setPid(
                                spec.hostPid() || spec.shareProcessNamespace()
                                        ? podOrNode(spec.hostPid())
                                        : NamespaceMode.CONTAINER);
        return (users == null ? options : options.setUsernsOptions(users)).build();
    }

    static boolean usesHostNetwork(PodSandboxConfig sandbox) {
        return sandbox.getLinux().getSecurityContext().getNamespaceOptions().getNetwork()
                == NamespaceMode.NODE;
    }

    private static NamespaceMode podOrNode(boolean ofHost) {
        return ofHost ? NamespaceMode.NODE : NamespaceMode.POD;
    }

    private static dev.kaptan.cri.api.Cri.PortMapping mapping(PortMapping port) {
        return dev.kaptan.cri.api.Cri.PortMapping.newBuilder()
                .setProtocol(
                        switch (port.protocol()) {
                            case TCP -> Protocol.TCP;
                            case UDP -> Protocol.UDP;
                            case SCTP -> Protocol.SCTP;
                        })
                .setContainerPort(port.containerPort())
                .setHostPort(port.hostPort())
                .setHostIp(Objects.requireNonNullElse(port.hostIp(), ""))
                .build();
    }

    private static PodSandboxConfig withConfigAnnotation(PodSandboxConfig config) {
        String text = Base64.getEncoder().encodeToString(config.toByteArray());
        return config.toBuilder().putAnnotations(CONFIG, text).build();
    }

    /** Returns the configuration that a sandbox was created with. */
    static PodSandboxConfig configOf(PodSandboxStatus sandbox) {
        return withConfigAnnotation(read(sandbox.getAnnotationsOrDefault(CONFIG, "")));
    }

    /** Returns the host ports of a sandbox; none for a sandbox that Kaptan did not create. */
    static List<dev.kaptan.cri.api.Cri.PortMapping> ports(PodSandbox sandbox) {
        return read(sandbox.getAnnotationsOrDefault(CONFIG, "")).getPortMappingsList();
    }

    /** Returns the user namespace of a sandbox, which has no mappings if it is the host's. */
    static UserNamespace userNamespace(PodSandbox sandbox) {
        return read(sandbox.getAnnotationsOrDefault(CONFIG, ""))
                .getLinux()
                .getSecurityContext()
                .getNamespaceOptions()
                .getUsernsOptions();
    }

    private static PodSandboxConfig read(String annotation) {
        try {
            return PodSandboxConfig.parseFrom(Base64.getDecoder().decode(annotation));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.CREATE,
                    "a sandbox's annotation " + CONFIG + " is malformed",
                    e);
        }
    }
}
