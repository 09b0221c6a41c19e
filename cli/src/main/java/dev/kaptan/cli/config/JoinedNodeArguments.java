package dev.kaptan.cli.config;

import dev.kaptan.cli.engine.EngineSelector;
import dev.kaptan.cli.engine.NodeEngine;
import dev.kaptan.cli.join.JoinedNodeConfig;
import dev.kaptan.cli.pki.NodeCredentials;
import dev.kaptan.cli.pki.NodeCredentials.CertificateUsage;
import dev.kaptan.cli.startup.StartupException;
import dev.kaptan.runtime.address.Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The properties of the agent of a joined machine, as {@code --name=value} arguments. */
public record JoinedNodeArguments(NodeEngine engine, List<String> properties) {

    private static final int KUBELET_PORT = 10250;

    /**
     * @param wanted engine; null lets the machine decide, as for a cluster of its own
     * @throws dev.kaptan.runtime.ContainerRuntimeException if another cluster of this machine has the same addresses of Pods
     */
    public static JoinedNodeArguments of(
            Path directory, JoinedNodeConfig member, @Nullable String wanted, NodeCredentials files)
            throws IOException {
        var pods = Cidr.parse(member.podRange());
        var services = keepServices(directory, member.serviceRange());
        var engine =
                EngineSelector.of(
                        directory,
                        wanted,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        var all = new ArrayList<>(agent(directory, member, files));
        all.add(
                switch (engine) {
                    case NodeEngine.Docker(var host) -> property("docker-host", host);
                    case NodeEngine.Embedded(var place, var range) -> property("engine-dir", place);
                    case NodeEngine.Simulated _ -> property("simulated", true);
                });
        all.addAll(network(directory, services, files));
        return new JoinedNodeArguments(engine, all);
    }

    /**
     * Takes the addresses of the joined cluster's Services.
     * @throws StartupException if another cluster of this machine has them
     */
    public static ServiceNetwork keepServices(Path directory, String range) throws IOException {
        var services = new ServiceNetwork(Cidr.parse(range));
        if (!ServiceCidrAllocator.of(directory).keep(services)) {
            throw new StartupException(
                    "another cluster of this machine has the addresses of Services (%s) that the joined one has: remove it first"
                            .formatted(services.services()),
                    null);
        }
        return services;
    }

    private static List<String> agent(Path directory, JoinedNodeConfig member, NodeCredentials files) {
        return List.of(
                "--kaptan.client.kubeconfig=" + files.kubeconfig(),
                property("node-name", member.node()),
                property("data-dir", directory.resolve("nodes/" + member.node())),
                property("tools-dir", EngineSelector.tools(directory)),
                property("cluster-cidr", member.podRange()),
                property("listen", member.address() + ":" + KUBELET_PORT),
                property("room.eviction-hard", WorkstationThresholds.EVICTION_HARD),
                property(
                        "room.image-gc-high-threshold-percent",
                        WorkstationThresholds.IMAGE_GC_HIGH_THRESHOLD_PERCENT),
                property("tls.certificate", files.certificate(CertificateUsage.SERVING)),
                property("tls.key", files.key(CertificateUsage.SERVING)),
                property("tls.client-ca", files.ca()));
    }

    /** The node reads Pods for NetworkPolicies, but no Secrets for Ingresses. */
    private static List<String> network(Path directory, ServiceNetwork services, NodeCredentials files) {
        return List.of(
                property("service-proxy.enabled", true),
                property("service-proxy.table", ClusterOptions.ruleTable(directory)),
                property("service-proxy.kubeconfig", files.kubeconfig()),
                property("service-proxy.other-machines", true),
                property("service-proxy.reads-secrets", false),
                property("service-proxy.service-cidr", services.services()),
                property("service-proxy.load-balancer-cidr", services.balancers()),
                property("service-proxy.dns-address", services.dns()));
    }

    private static String property(String name, Object value) {
        return "--kaptan.agent." + name + "=" + value;
    }

    public String[] toArray() {
        return properties.toArray(String[]::new);
    }
}
