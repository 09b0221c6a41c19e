package dev.kaptan.agent.assembly;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.simulated.ContainerSimulator;
import dev.kaptan.agent.volume.NodeLogDirectory;
import dev.kaptan.runtime.ContainerFreezer;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.cri.ContainerdFreezer;
import dev.kaptan.runtime.cri.CriRuntime;
import dev.kaptan.runtime.cri.CriSettings;
import dev.kaptan.runtime.cri.network.CniSettings;
import dev.kaptan.runtime.docker.DockerFreezer;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Clock;

/** Connects to the container runtime that the properties select. */
final class ContainerRuntimeFactory {

    private ContainerRuntimeFactory() {}

    /**
     * @param simulator the source of simulated containers, used only by a simulated node
     */
    static ContainerRuntime of(AgentProperties properties, ContainerSimulator simulator) {
        if (properties.simulated()) {
            return new InMemoryContainerRuntime(
                    Clock.systemUTC(), simulator, ContainerSimulator.NODE);
        }
        var logs =
                new LogRotation(
                        properties.containerLogMaxSize(), properties.containerLogMaxFiles());
        var engine = properties.engineDir();
        if (engine != null) {
            return CriRuntime.connect(embedded(properties, engine).with(logs));
        }
        var socket = properties.criSocket();
        if (socket != null) {
            return CriRuntime.connect(external(properties, socket).with(logs));
        }
        return DockerRuntime.of(
                DockerSettings.of(
                                properties.nodeName(),
                                properties.dockerHost(),
                                properties.network(),
                                properties.clusterCidr())
                        .with(logs));
    }

    static ContainerFreezer freezer(AgentProperties properties) {
        if (properties.simulated()) {
            return ContainerFreezer.NONE;
        }
        var engine = properties.engineDir();
        if (engine != null) {
            return EmbeddedEngine.freezer(engine);
        }
        var socket = properties.criSocket();
        return socket == null
                ? new DockerFreezer(properties.dockerHost())
                : ContainerdFreezer.at(socket);
    }

    private static CriSettings embedded(AgentProperties properties, Path engine) {
        return EmbeddedEngine.client(
                engine,
                properties.nodeName(),
                logs(properties),
                properties.clusterCidr(),
                properties.builtInCni());
    }

    private static CriSettings external(AgentProperties properties, Path socket) {
        return CriSettings.of(
                properties.nodeName(),
                socket,
                null,
                logs(properties),
                new CniSettings.EngineManaged());
    }

    private static Path logs(AgentProperties properties) {
        return NodeLogDirectory.of(properties.dataDir()).pods();
    }

    /**
     * Returns why the embedded container engine has not started yet, or null if no reason is known.
     */
    static @Nullable String waitReason(AgentProperties properties) {
        var engine = properties.engineDir();
        return engine == null ? null : EmbeddedEngine.waitReason(engine);
    }
}
