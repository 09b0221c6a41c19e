package dev.kaptan.standalone.config;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.AgentSettings;
import dev.kaptan.agent.config.ServiceProxyProperties;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.helpers.net.ClusterIpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.JoinedNodeConfig;
import dev.kaptan.standalone.pki.NodeCredentials;
import dev.kaptan.standalone.pki.NodeCredentials.CertificateUsage;

import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The settings of the node agent on a joined host.
 *
 * @param environment the user's values for the properties that the cluster does not decide
 */
public record JoinedNodeSettings(NodeEngine engine, AgentSettings agent, Environment environment) {

    private static final int KUBELET_PORT = 10250;

    /**
     * Selects the engine and binds the properties.
     *
     * @param requestedEngine the requested engine; null selects one as for a standalone cluster
     * @throws dev.kaptan.runtime.ContainerRuntimeException if another cluster on this host uses the
     *     same Pod CIDR
     */
    public static JoinedNodeSettings of(
            Path directory,
            JoinedNodeConfig member,
            @Nullable String requestedEngine,
            NodeCredentials files)
            throws IOException {
        var pods = IpPrefix.parseSubnet(member.podRange());
        var services = reserveServiceNetwork(directory, member.serviceRange());
        var engine =
                EngineSelector.of(
                        directory,
                        requestedEngine,
                        place -> {
                            EmbeddedEngine.usePodRange(place, pods);
                            return pods;
                        });
        var family = services.family();
        ClusterNetworkSelector.requireSupport(engine, family, true);
        var environment = ServiceSettings.processEnvironment(ClusterConfig.DEFAULTS);
        var settings =
                ServiceSettings.agent(
                        environment,
                        agent -> {
                            addNode(agent, directory, member, files);
                            addEngine(agent, engine);
                            agent.set(AgentProperties::clusterCidr, family.podRanges(pods));
                            if (family == ClusterIpFamily.DUAL) {
                                agent.set(
                                        AgentProperties::nodeAddress,
                                        String.join(
                                                ",",
                                                ClusterOptions.advertisedAddresses(
                                                        member.address(), family)));
                            }
                        },
                        proxy -> addServiceProxy(proxy, directory, services, files));
        return new JoinedNodeSettings(engine, settings, environment);
    }

    /**
     * Reserves the joined cluster's Service CIDR.
     *
     * @throws StartupException if another cluster on this host uses it
     */
    public static ServiceNetwork reserveServiceNetwork(Path directory, String range)
            throws IOException {
        var ranges = IpPrefix.parseOnePerFamily(range);
        var services =
                new ServiceNetwork(
                        IpPrefix.parseSubnet(ranges.getFirst().toString()),
                        ClusterIpFamily.of(ranges));
        if (!ServiceCidrAllocator.of(directory).reserve(services)) {
            throw new StartupException(
                    "another cluster on this host uses the Service CIDR (%s) of the joined cluster: remove it first"
                            .formatted(services.services()),
                    null);
        }
        return services;
    }

    private static void addNode(
            PropertyBinder<AgentProperties> agent,
            Path directory,
            JoinedNodeConfig member,
            NodeCredentials files) {
        agent.set(AgentProperties::nodeName, member.node())
                .set(AgentProperties::dataDir, directory.resolve("nodes/" + member.node()))
                .set(AgentProperties::toolsDir, EngineSelector.tools(directory))
                .set(AgentProperties::listen, member.address() + ":" + KUBELET_PORT)
                .set(
                        AgentProperties::tls,
                        new AgentProperties.Tls(
                                files.certificate(CertificateUsage.SERVING),
                                files.key(CertificateUsage.SERVING),
                                files.ca()));
    }

    private static void addEngine(PropertyBinder<AgentProperties> agent, NodeEngine engine) {
        switch (engine) {
            case NodeEngine.Docker(var host, _) -> agent.set(AgentProperties::dockerHost, host);
            case NodeEngine.Embedded(var place, _) -> agent.set(AgentProperties::engineDir, place);
            case NodeEngine.Simulated _ -> agent.set(AgentProperties::simulated, true);
        }
    }

    /** A joined node is not allowed to read the TLS Secrets of Ingresses. */
    private static void addServiceProxy(
            PropertyBinder<ServiceProxyProperties> proxy,
            Path directory,
            ServiceNetwork services,
            NodeCredentials files) {
        proxy.set(ServiceProxyProperties::enabled, true)
                .set(ServiceProxyProperties::table, ClusterOptions.ruleTable(directory))
                .set(ServiceProxyProperties::kubeconfig, files.kubeconfig())
                .set(ServiceProxyProperties::multiHost, true)
                .set(ServiceProxyProperties::readsSecrets, false)
                .set(ServiceProxyProperties::serviceCidr, services.clusterIpRanges())
                .set(ServiceProxyProperties::loadBalancerCidr, services.loadBalancerRanges())
                .set(ServiceProxyProperties::dnsAddress, services.dnsIp());
    }
}
