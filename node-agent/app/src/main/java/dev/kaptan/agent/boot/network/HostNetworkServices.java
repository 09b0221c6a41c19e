package dev.kaptan.agent.boot.network;

import dev.kaptan.agent.boot.config.AgentProperties;
import dev.kaptan.agent.boot.config.ServiceProxyProperties;
import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.agent.host.HostNetworkRulesCleaner;
import dev.kaptan.agent.worker.PodNetworkRules;
import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.network.dns.NodeDnsServer;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.gateway.GatewayProxy;
import dev.kaptan.network.http.NetworkPolicyCheck;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.ingress.IngressProxy;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.NetlinkConntrack;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.NftTableProbe;
import dev.kaptan.network.proxy.PodHostPort;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ProxySettings.HostDns;
import dev.kaptan.network.proxy.ScriptConntrack;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.network.route.PodRouteController;
import dev.kaptan.runtime.ContainerRuntime;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The per-host networking components for Pods: service proxy, NetworkPolicies, Ingresses and DNS.
 */
public final class HostNetworkServices implements PodNetworkRules, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostNetworkServices.class);

    private final ServiceProxy proxy;
    private final @Nullable NetworkPolicyRuleSource policies;
    private final NetworkRulesGate enforcement;
    private final String dnsAddress;

    /** The components to close, in shutdown order. */
    private final List<AutoCloseable> closeables;

    private HostNetworkServices(
            ServiceProxy proxy,
            @Nullable NetworkPolicyRuleSource policies,
            NetworkRulesGate enforcement,
            String dnsAddress,
            List<AutoCloseable> closeables) {
        this.proxy = proxy;
        this.policies = policies;
        this.enforcement = enforcement;
        this.dnsAddress = dnsAddress;
        this.closeables = closeables;
    }

    public static HostNetworkServices start(
            SharedInformers informers,
            ControllerFactory controllers,
            ContainerRuntime runtime,
            ServiceProxyProperties properties,
            AgentProperties agent,
            EventRecorder events,
            InstantSource clock,
            @Nullable LocalApiServer local)
            throws IOException {
        var kubeconfig = properties.kubeconfig();
        var view =
                kubeconfig == null
                        ? null
                        : new ClusterWideInformers(kubeconfig, events.skips(), local);
        var dns =
                NodeDnsServer.start(
                        informers,
                        view == null ? null : view::informers,
                        dnsSettings(agent),
                        events::warning);
        var nodes = properties.nodes().isEmpty() ? Set.of(agent.nodeName()) : properties.nodes();
        var settings =
                new ProxySettings(
                        properties.table(),
                        agent.clusterCidr(),
                        properties.serviceCidr(),
                        properties.loadBalancerCidr(),
                        nodes,
                        new HostDns(properties.dnsAddress(), dns.port()),
                        properties.allowExternalTraffic() || properties.multiHost());
        dns.listenOnBridge();
        var engine =
                HostNetworkRulesCleaner.isRoot() && !properties.inContainer()
                        ? null
                        : new HelperContainerHostAccess(
                                runtime,
                                properties.table(),
                                agent.dataDir().resolve("host"),
                                agent.toolsDir());
        var host = engine == null ? HostNetworkRulesCleaner.localHost(agent.toolsDir()) : engine;
        var node =
                informers.of(WatchedResource.of(Node.class, "metadata.name=" + agent.nodeName()));

        var policies =
                view == null
                        ? null
                        : new NetworkPolicyRuleSource(
                                informers, view::informers, settings, events::warning, clock);
        if (policies == null) {
            LOG.info(
                    "NetworkPolicies are not enforced:"
                            + " kaptan.agent.service-proxy.kubeconfig is not set");
        }
        var proxy =
                ServiceProxy.on(
                        host,
                        engine == null ? new NetlinkConntrack() : new ScriptConntrack(engine),
                        settings,
                        informers,
                        controllers,
                        policies == null ? NftRuleSource.NONE : policies,
                        () -> zone(node),
                        new WarningEventReporter(events::warning, clock));
        if (properties.multiHost()) {
            proxy.advertise(agent.address());
        }
        proxy.start();
        var routes =
                view == null || !properties.multiHost()
                        ? null
                        : new PodRouteController(
                                host,
                                properties.table(),
                                agent.clusterCidr(),
                                nodes,
                                view.informers(),
                                controllers,
                                events);
        if (routes != null) {
            routes.start();
        }
        var probe = NftTableProbe.open(properties.table());
        probe.alsoRun(proxy::checkRoutes);
        probe.start(
                proxy::hasWritten,
                () -> {
                    proxy.restore();
                    if (routes != null) {
                        routes.restore();
                    }
                });
        NetworkPolicyCheck policyCheck =
                policies == null ? (server, port) -> true : policies::allows;
        var secrets =
                view == null || !properties.readsSecrets()
                        ? null
                        : new TlsSecretCache(view::informers);
        var ingresses =
                new IngressProxy(informers, secrets, controllers, events, proxy, policyCheck);
        ingresses.start();
        var gateways =
                view == null
                        ? null
                        : new GatewayProxy(
                                informers,
                                view::informers,
                                secrets,
                                controllers,
                                events,
                                proxy,
                                policyCheck);
        if (gateways != null) {
            gateways.start();
        }
        AutoCloseable rules =
                engine != null && properties.inContainer()
                        ? () -> removeRules(engine, properties, agent)
                        : null;
        // The service proxy closes first, so that the rules of the HTTP proxies stay (ADR 74).
        var closeables =
                Stream.of(probe, proxy, gateways, ingresses, routes, view, dns, rules, engine)
                        .filter(Objects::nonNull);
        var enforcement =
                new NetworkRulesGate(
                        proxy,
                        policies,
                        policies == null ? null : informers.of(NetworkPolicy.class),
                        agent.toolsDir());
        return new HostNetworkServices(
                proxy,
                policies,
                enforcement,
                properties.dnsAddress(),
                List.copyOf(closeables.toList()));
    }

    /**
     * Removes the nftables rules and routes. Failures are only logged, so that shutdown continues.
     */
    private static void removeRules(
            HelperContainerHostAccess host,
            ServiceProxyProperties properties,
            AgentProperties agent)
            throws InterruptedException {
        var networks =
                Stream.of(properties.serviceCidr(), properties.loadBalancerCidr())
                        .filter(Objects::nonNull)
                        .toList();
        try {
            HostNetworkRulesCleaner.remove(
                    host, properties.table(), agent.clusterCidr().toString(), networks);
        } catch (IOException e) {
            LOG.warn("Service rules may remain on this host: {}", e.getMessage());
        }
    }

    private static NodeDnsServer.Settings dnsSettings(AgentProperties agent) {
        return new NodeDnsServer.Settings(
                agent.clusterDomain(),
                ProxySettings.bridgeAddress(agent.clusterCidr()),
                Path.of("/etc/resolv.conf"),
                agent.dataDir().resolve("dns-port"));
    }

    private static String zone(Informer<Node> nodes) {
        return nodes.store().list().stream()
                .map(node -> node.getMetadata().getLabels())
                .filter(Objects::nonNull)
                .map(labels -> labels.getOrDefault("topology.kubernetes.io/zone", ""))
                .findFirst()
                .orElse("");
    }

    public void setHostPorts(String podUid, List<PodHostPort> ports) {
        proxy.hostPorts(podUid, ports);
    }

    /**
     * Returns the cluster DNS servers, or an empty list if the service proxy is not working. Pods
     * then use the host's DNS servers.
     */
    public List<String> dnsServers() {
        return proxy.awaitWorking() ? List.of(dnsAddress) : List.of();
    }

    /** Returns why Services and NetworkPolicies do not work on this host, or null if they do. */
    public @Nullable String rulesFailure() {
        return enforcement.failure();
    }

    /**
     * Waits until the NetworkPolicy rules of other Pods allow traffic from the starting Pod. A Pod
     * that is itself isolated by a policy waits in {@link #enforcePolicies} instead.
     */
    @Override
    public void admit(Pod pod, String address) {
        try {
            proxy.prepareBridge();
            if (policies != null
                    && policies.onPodStarting(pod, address)
                    && !enforcement.isolates(pod)
                    && !proxy.awaitSync()) {
                LOG.warn(
                        "pod {} starts before the NetworkPolicies of its peers allow it",
                        pod.getMetadata().getName());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public @Nullable String enforcePolicies(Pod pod, String address) {
        try {
            return enforcement.enforce(pod, address);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the agent is stopping";
        }
    }

    @Override
    public void close() throws Exception {
        for (var part : closeables) {
            part.close();
        }
    }
}
