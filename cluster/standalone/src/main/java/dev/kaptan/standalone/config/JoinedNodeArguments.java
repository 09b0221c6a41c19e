package dev.kaptan.standalone.config;

import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.net.Ipv4Cidr;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.JoinedNodeConfig;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.pki.NodeCredentials.CertificateUsage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The node agent properties of a joined host, as {@code --name=value} arguments. */
public record JoinedNodeArguments(NodeEngine engine, List<String> properties) {

    private static final int KUBELET_PORT = 10250;

    /**
     * Builds the arguments.
     *
     * @param requestedEngine the requested engine; null selects one as for a standalone cluster
     * @throws dev.kaptan.runtime.ContainerRuntimeException if another cluster on this host uses the
     *     same Pod CIDR
     */
    public static JoinedNodeArguments of(
            Path directory,
            JoinedNodeConfig member,
            @Nullable String requestedEngine,
            NodeCredentials files)
            throws IOException {
        var pods = Ipv4Cidr.parseSubnet(member.podRange());
        var services = reserveServiceNetwork(directory, member.serviceRange());
        var engine =
                EngineSelector.of(
                        directory,
                        requestedEngine,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        var all = new ArrayList<>(agent(directory, member, files));
        all.add(
                switch (engine) {
                    case NodeEngine.Docker(var host, _) -> property("docker-host", host);
                    case NodeEngine.Embedded(var place, var range) -> property("engine-dir", place);
                    case NodeEngine.Simulated _ -> property("simulated", true);
                });
        all.addAll(network(directory, services, files));
        return new JoinedNodeArguments(engine, all);
    }

    /**
     * Reserves the joined cluster's Service CIDR.
     *
     * @throws StartupException if another cluster on this host uses it
     */
    public static ServiceNetwork reserveServiceNetwork(Path directory, String range)
            throws IOException {
        var services = new ServiceNetwork(Ipv4Cidr.parseSubnet(range));
        if (!ServiceCidrAllocator.of(directory).reserve(services)) {
            throw new StartupException(
                    "another cluster on this host uses the Service CIDR (%s) of the joined cluster: remove it first"
                            .formatted(services.services()),
                    null);
        }
        return services;
    }

    private static List<String> agent(
            Path directory, JoinedNodeConfig member, NodeCredentials files) {
        return List.of(
                "--kaptan.client.kubeconfig=" + files.kubeconfig(),
                property("node-name", member.node()),
                property("data-dir", directory.resolve("nodes/" + member.node())),
                property("tools-dir", EngineSelector.tools(directory)),
                property("cluster-cidr", member.podRange()),
                property("listen", member.address() + ":" + KUBELET_PORT),
                property(
                        "node-pressure.eviction-hard", WorkstationEvictionThresholds.EVICTION_HARD),
                property(
                        "node-pressure.image-gc-high-threshold-percent",
                        WorkstationEvictionThresholds.IMAGE_GC_HIGH_THRESHOLD_PERCENT),
                property("tls.certificate", files.certificate(CertificateUsage.SERVING)),
                property("tls.key", files.key(CertificateUsage.SERVING)),
                property("tls.client-ca", files.ca()));
    }

    /**
     * Returns the service proxy properties. A joined node is not allowed to read the TLS Secrets of
     * Ingresses.
     */
    private static List<String> network(
            Path directory, ServiceNetwork services, NodeCredentials files) {
        return List.of(
                property("service-proxy.enabled", true),
                property("service-proxy.table", ClusterOptions.ruleTable(directory)),
                property("service-proxy.kubeconfig", files.kubeconfig()),
                property("service-proxy.multi-host", true),
                property("service-proxy.reads-secrets", false),
                property("service-proxy.service-cidr", services.services()),
                property("service-proxy.load-balancer-cidr", services.loadBalancerRange()),
                property("service-proxy.dns-address", services.dnsIp()));
    }

    private static String property(String name, Object value) {
        return "--kaptan.agent." + name + "=" + value;
    }

    public String[] toArray() {
        return properties.toArray(String[]::new);
    }
}
