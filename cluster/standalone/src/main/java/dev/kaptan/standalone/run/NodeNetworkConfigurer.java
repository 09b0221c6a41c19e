package dev.kaptan.standalone.run;

import dev.kaptan.agent.host.HostNetworkRulesCleaner;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.network.route.PodRouteController;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.runtime.embedded.NodeNetwork;
import dev.kaptan.runtime.host.HostNetworks;
import dev.kaptan.standalone.config.ClusterOptions;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.engine.StoppedNodeCleaner;

import java.io.IOException;
import java.util.List;

/** Creates or removes the {@link NodeNetwork}, as the options of a starting cluster require. */
final class NodeNetworkConfigurer {

    private NodeNetworkConfigurer() {}

    /**
     * Runs before the engine starts. Stops the Pods of each node that changes its network stack.
     */
    static void prepare(ClusterOptions options) throws IOException, InterruptedException {
        if (!(options.engine() instanceof NodeEngine.Embedded engine)
                || options.allowsSeparateNodes() == (options.nodeNetwork().range() != null)) {
            return;
        }
        var data = options.dataDirectory();

        if (engine.mayBeRunning()) {
            StoppedNodeCleaner.stopPods(
                    engine,
                    options.nodeNames().stream()
                            .skip(1)
                            .map(node -> new StoppedNodeCleaner(data, node))
                            .toList());
        } else {
            EmbeddedEngine.shutDown(engine.directory());
        }
        if (options.allowsSeparateNodes()) {
            var services = options.services();
            options.nodeNetwork()
                    .claim(
                            HostNetworks.read()
                                    .forFamily(services.family())
                                    .reserving(
                                            List.of(
                                                    engine.podRange(),
                                                    services.services(),
                                                    services.loadBalancerRange())));
            return;
        }
        var host = HostNetworkRulesCleaner.localHost(EngineSelector.tools(data));
        for (var pods :
                IpPrefix.parseOnePerFamily(
                        options.services().family().podRanges(engine.podRange()))) {
            try {
                PodRouteController.remove(host, ClusterOptions.ruleTable(data), pods.toString());
            } catch (IOException withoutNft) {
                // The host then has no rules either.
            }
        }
        options.nodeNetwork().remove();
    }

    /** Runs once missing network tools have been downloaded. */
    static void start(ClusterOptions options) throws IOException {
        if (options.hasSeparateNodes()) {
            options.nodeNetwork()
                    .start(options.nodeNames(), IpPrefix.parseOnePerFamily(options.nodeRanges()));
        }
    }
}
