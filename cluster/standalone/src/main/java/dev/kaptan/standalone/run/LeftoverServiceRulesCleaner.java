package dev.kaptan.standalone.run;

import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.agent.host.HostNetworkRulesCleaner;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.proxy.ReloadGuard;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.docker.DockerRuntime;
import dev.kaptan.runtime.docker.DockerSettings;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.config.ServiceCidrAllocator;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.JoinedNodeConfig;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Removes the Service rules and routes that a stopped cluster has left on the host.
 *
 * @param serviceNetworks the Service CIDRs that no other cluster uses
 */
public record LeftoverServiceRulesCleaner(Path dataDirectory, List<String> serviceNetworks) {

    private static final Logger LOG = LoggerFactory.getLogger(LeftoverServiceRulesCleaner.class);

    /**
     * Removes the rules, if any. Ignores failures, because a host that cannot remove rules usually
     * could not install them either.
     */
    public void remove(NodeEngine engine) throws InterruptedException {
        try {
            if (engine instanceof NodeEngine.Docker) {
                removeGuards(engine);
            }
            switch (engine) {
                case NodeEngine.Simulated _ -> LOG.debug("Simulated nodes have no Service rules");
                case NodeEngine.Docker docker when !HostNetworkRulesCleaner.isRoot() ->
                        removeViaDocker(docker);
                case NodeEngine.Docker _, NodeEngine.Embedded _ -> remove(engine, null);
            }
        } catch (IOException | ContainerRuntimeException e) {
            LOG.debug("Failed to remove the Service rules: {}", e.getMessage());
        }
    }

    /** A guard's container belongs to the node that has run the service proxy. */
    private void removeGuards(NodeEngine engine) {
        var nodes = new DataDirectoryLayout(dataDirectory).nodeDirectories();
        var table = ClusterOptions.ruleTable(dataDirectory);
        try {
            for (var node : DataDirectoryLayout.children(nodes)) {
                try (var runtime = Objects.requireNonNull(engine.connect(nodes.resolve(node)))) {
                    ReloadGuard.endOwners(
                            new HelperContainerHostAccess(runtime, table, null, null), table);
                }
            }
        } catch (IOException | ContainerRuntimeException e) {
            LOG.debug("Failed to remove the guards of the NetworkPolicies: {}", e.getMessage());
        }
    }

    /** Returns the Pod CIDR of the cluster that this host joined, or else the engine's Pod CIDR. */
    private String podRange(NodeEngine engine) {
        var member = JoinedNodeConfig.read(dataDirectory);
        var range = member == null ? engine.podRange() : IpPrefix.parseIpv4(member.podRange());
        return ServiceCidrAllocator.of(dataDirectory).savedFamily().podRanges(range);
    }

    private void removeViaDocker(NodeEngine.Docker docker)
            throws IOException, InterruptedException {
        var range = podRange(docker);
        var settings = DockerSettings.of("reset", docker.host(), docker.network(), range);
        try (var runtime = DockerRuntime.of(settings)) {
            remove(docker, runtime);
        }
    }

    private void remove(NodeEngine engine, @Nullable ContainerRuntime runtime)
            throws IOException, InterruptedException {
        HostNetworkRulesCleaner.remove(
                runtime,
                ClusterOptions.ruleTable(dataDirectory),
                podRange(engine),
                serviceNetworks,
                new DataDirectoryLayout(dataDirectory).run(),
                EngineSelector.tools(dataDirectory));
    }
}
