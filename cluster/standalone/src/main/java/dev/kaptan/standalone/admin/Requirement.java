package dev.kaptan.standalone.admin;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.config.ClusterFeatures;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ConfigFile;
import dev.kaptan.standalone.run.status.ClusterReadiness;
import dev.kaptan.standalone.run.status.ClusterReadiness.NodeReport;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** What {@code kaptan up --require} can demand of every node. */
public enum Requirement {
    LIMITS("limits", NodeReport::unenforcedLimits),
    NETWORK_POLICY("network-policy", NodeReport::warning);

    private final String key;
    private final Function<NodeReport, String> gap;

    Requirement(String key, Function<NodeReport, String> gap) {
        this.key = key;
        this.gap = gap;
    }

    public static Requirement parse(String text) {
        return Stream.of(values())
                .filter(each -> each.key.equals(text))
                .findFirst()
                .orElseThrow(() ->
                        new UserException(
                                "--require takes limits and network-policy, not '" + text + "'"));
    }

    /**
     * Checks the nodes of a running cluster.
     *
     * @throws StartupException for the first node that does not enforce a requirement
     */
    public static void checkAll(List<Requirement> requirements, ClusterHandle cluster)
            throws IOException {
        var saved = new ConfigFile(cluster.directory()).readIfMarked();
        try (var client = ApiClientFactory.client(cluster.layout().kubeconfig())) {
            var nodes = ClusterReadiness.of(client.nodes().list().getItems()).nodes();
            requirements.forEach(each -> each.check(saved, nodes));
        }
    }

    private void check(ClusterConfig config, List<NodeReport> nodes) {
        if (this == NETWORK_POLICY
                && ClusterFeatures.disabledIn(config).contains(BuiltInComponent.CNI.key())) {
            throw new UserException(
                    "--require network-policy cannot be checked with --disable cni, because your"
                            + " CNI plugin must enforce the policies");
        }
        for (var node : nodes) {
            var reason = node.simulated() ? "its containers are simulated" : gap.apply(node);
            if (!reason.isEmpty()) {
                throw new StartupException(
                        "%s%s does not meet --require %s: %s"
                                .formatted(ClusterReadiness.NOT_READY, node.name(), key, reason),
                        null);
            }
        }
    }
}
