package dev.kaptan.cli.cluster;

import dev.kaptan.agent.host.HostRulesCleaner;
import dev.kaptan.cli.config.ClusterOptions;
import dev.kaptan.cli.engine.EngineSelector;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.join.JoinedNodeConfig;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The rules and routes of Services that a stopped cluster has left on the machine.
 *
 * @param serviceNetworks ranges that no other cluster has
 */
public record LeftoverServiceRules(Path dataDirectory, List<String> serviceNetworks) {

    private static final Logger LOG = LoggerFactory.getLogger(LeftoverServiceRules.class);

    /** Idempotent; where it cannot be done there are usually none. */
    public void remove(NodeEngine engine) throws InterruptedException {
        try {
            switch (engine) {
                case NodeEngine.Simulated _ -> LOG.debug("simulated nodes have no rules");
                case NodeEngine.Docker docker when !HostRulesCleaner.isRoot() -> through(docker);
                case NodeEngine.Docker _, NodeEngine.Embedded _ -> remove(engine, null);
            }
        } catch (IOException | ContainerRuntimeException e) {
            LOG.debug("no rules of Services are removed: {}", e.getMessage());
        }
    }

    /** A machine that joined has the range of its cluster. */
    private String podRange(NodeEngine engine) {
        var member = JoinedNodeConfig.read(dataDirectory);
        return member == null ? engine.podRange().toString() : member.podRange();
    }

    private void through(NodeEngine.Docker docker) throws IOException, InterruptedException {
        var range = podRange(docker);
        var settings = DockerSettings.of("reset", docker.host(), "kaptan", range);
        try (var runtime = DockerRuntime.of(settings)) {
            remove(docker, runtime);
        }
    }

    private void remove(NodeEngine engine, @Nullable ContainerRuntime runtime)
            throws IOException, InterruptedException {
        HostRulesCleaner.remove(
                runtime,
                ClusterOptions.ruleTable(dataDirectory),
                podRange(engine),
                serviceNetworks,
                dataDirectory.resolve("run"),
                EngineSelector.tools(dataDirectory));
    }
}
