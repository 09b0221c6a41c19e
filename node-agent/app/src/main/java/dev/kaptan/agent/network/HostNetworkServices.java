package dev.kaptan.agent.network;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.ServiceProxyProperties;
import dev.kaptan.agent.host.HelperContainerHostAccess;
import dev.kaptan.agent.host.HostNetworkRulesCleaner;
import dev.kaptan.agent.node.NetworkRulesProblem;
import dev.kaptan.agent.worker.PodNetworkRules;
import dev.kaptan.client.boot.LocalApiServer;
import dev.kaptan.client.cache.Informer;
import dev.kaptan.client.cache.SharedInformers;
import dev.kaptan.client.cache.WatchedResource;
import dev.kaptan.client.event.EventRecorder;
import dev.kaptan.client.workqueue.ControllerFactory;
import dev.kaptan.helpers.net.IpAddress;
import dev.kaptan.helpers.net.IpFamily;
import dev.kaptan.helpers.net.IpPrefix;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.linux.NodeNamespace;
import dev.kaptan.linux.Rootless;
import dev.kaptan.linux.UserNamespace;
import dev.kaptan.network.dns.NodeDnsServer;
import dev.kaptan.network.event.WarningEventReporter;
import dev.kaptan.network.gateway.GatewayProxy;
import dev.kaptan.network.http.NetworkPolicyCheck;
import dev.kaptan.network.http.StreamServiceRelay;
import dev.kaptan.network.http.TlsSecretCache;
import dev.kaptan.network.ingress.IngressProxy;
import dev.kaptan.network.policy.NetworkPolicyRuleSource;
import dev.kaptan.network.proxy.HostFirewallPorts;
import dev.kaptan.network.proxy.HostProxyRegistry;
import dev.kaptan.network.proxy.NetlinkConntrack;
import dev.kaptan.network.proxy.NftRuleSource;
import dev.kaptan.network.proxy.NftTableProbe;
import dev.kaptan.network.proxy.PodHostPort;
import dev.kaptan.network.proxy.PodSourceGuard;
import dev.kaptan.network.proxy.ProxySettings;
import dev.kaptan.network.proxy.ProxySettings.HostDns;
import dev.kaptan.network.proxy.ReloadGuard;
import dev.kaptan.network.proxy.ScriptConntrack;
import dev.kaptan.network.proxy.ServiceProxy;
import dev.kaptan.network.route.PodNetworkMode;
import dev.kaptan.network.route.PodRouteController;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.Sandbox;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The per-host networking components for Pods: service proxy, NetworkPolicies, Ingresses and DNS.
 */
public final class HostNetworkServices implements PodNetworkRules, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HostNetworkServices.class);

    /** The rules of each IP family. */
    private final List<NetworkRulesGate> families;

    /** Null if another CNI plugin provides the Pod network. */
    private final @Nullable PodSourceGuard sources;

    private final List<HostFirewallPorts> firewallPorts;

    /** One for each node of this host. */
    private final List<UnprotectedPodStopper> stoppers;

    private final String dnsAddress;

    /** The components to close, in shutdown order. */
    private final List<AutoCloseable> closeables;

    private HostNetworkServices(
            List<NetworkRulesGate> families,
            @Nullable PodSourceGuard sources,
            List<HostFirewallPorts> firewallPorts,
            List<UnprotectedPodStopper> stoppers,
            String dnsAddress,
            List<AutoCloseable> closeables) {
        this.firewallPorts = firewallPorts;
        this.stoppers = stoppers;
        this.sources = sources;
        this.families = families;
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
                        dnsSettings(properties, agent),
                        events::warning);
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

        if (view == null) {
            LOG.info(
                    "NetworkPolicies are not enforced:"
                            + " kaptan.agent.service-proxy.kubeconfig is not set");
        }
        var sources =
                agent.builtInCni()
                        ? new PodSourceGuard(
                                host,
                                properties.table(),
                                IpPrefix.parseOnePerFamily(agent.clusterCidr())
                                        .getFirst()
                                        .toString())
                        : null;
        var families = new ArrayList<NetworkRulesGate>();
        var firewallPorts = new ArrayList<HostFirewallPorts>();
        var stoppers = new CopyOnWriteArrayList<UnprotectedPodStopper>();
        var syncers = new ArrayList<AutoCloseable>();
        for (var settings : proxySettings(properties, agent, dns.port())) {
            var policies =
                    view == null || !agent.builtInCni()
                            ? null
                            : new NetworkPolicyRuleSource(
                                    informers, view::informers, settings, events::warning, clock);
            var cache = policies == null ? null : informers.of(NetworkPolicy.class);
            // A network that Kaptan has created has no firewall, and must not outlive its cluster.
            var guard =
                    Rootless.isEntered() || NodeNamespace.isEntered() || Enclosure.isEntered()
                            ? null
                            : new ReloadGuard(
                                    host,
                                    settings,
                                    () -> cache != null && cache.store().size() > 0,
                                    clock);
            var ports = new HostFirewallPorts(informers, settings);
            if (settings.nodeNetwork() != null) {
                ports.open("UDP", PodNetworkMode.VXLAN_PORT);
            }
            firewallPorts.add(ports);
            var proxy =
                    ServiceProxy.on(
                            host,
                            engine == null ? new NetlinkConntrack() : new ScriptConntrack(engine),
                            settings,
                            informers,
                            controllers,
                            NftRuleSource.of(
                                    Stream.<@Nullable NftRuleSource>of(policies, guard, ports)
                                            .flatMap(Stream::ofNullable)
                                            .toList()),
                            () -> zone(node),
                            new WarningEventReporter(events::warning, clock));
            if (properties.hasRemoteNodes()) {
                proxy.advertise(agent.address());
            }
            if (!properties.allServices()) {
                proxy.yieldServices();
            }
            if (sources != null) {
                proxy.onRewrite(sources::restore);
            }
            var gate =
                    new NetworkRulesGate(
                            proxy,
                            policies,
                            cache,
                            sources,
                            guard,
                            agent.toolsDir(),
                            new WarningEventReporter(events::warning, clock));
            var relay = new StreamServiceRelay(gate::allowsProxy);
            if (engine == null && properties.allServices()) {
                proxy.fallBackTo(relay);
            }
            proxy.start();
            var routes =
                    view == null || !properties.hasRemoteNodes()
                            ? null
                            : new PodRouteController(
                                    host,
                                    properties.table(),
                                    settings.podNetwork(),
                                    settings.nodes(),
                                    view.informers(),
                                    controllers,
                                    events);
            if (routes != null) {
                routes.start();
            }
            Stream.of(startProbe(settings, gate, routes, node, stoppers), proxy, relay, routes)
                    .filter(Objects::nonNull)
                    .forEach(syncers::add);
            families.add(gate);
        }
        var registry =
                HostProxyRegistry.of(families.stream().map(NetworkRulesGate::proxy).toList());
        NetworkPolicyCheck policyCheck =
                (server, port, namespace) ->
                        families.stream()
                                .allMatch(each -> each.allowsProxy(server, port, namespace));
        var secrets =
                view == null || !properties.readsSecrets()
                        ? null
                        : new TlsSecretCache(view::informers);
        var ingresses =
                new IngressProxy(informers, secrets, controllers, events, registry, policyCheck);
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
                                registry,
                                policyCheck);
        if (gateways != null) {
            gateways.start();
        }
        AutoCloseable rules =
                engine != null && properties.inContainer()
                        ? () -> removeRules(engine, properties, agent)
                        : null;
        // The service proxy closes first, so that the rules of the HTTP proxies stay (ADR 74).
        var others =
                Stream.of(gateways, ingresses, view, dns, rules, engine).filter(Objects::nonNull);
        return new HostNetworkServices(
                List.copyOf(families),
                sources,
                firewallPorts,
                stoppers,
                properties.dnsAddress(),
                Stream.concat(syncers.stream(), others).toList());
    }

    private static List<ProxySettings> proxySettings(
            ServiceProxyProperties properties, AgentProperties agent, int dnsPort) {
        var podNetworks = IpPrefix.parseOnePerFamily(agent.clusterCidr());
        var all = new ArrayList<ProxySettings>();
        for (var pods : podNetworks) {
            var services = rangeOf(pods.family(), properties.serviceCidr());
            if (services == null) {
                throw new IllegalArgumentException(
                        "kaptan.agent.service-proxy.service-cidr needs an %s range, because the Pods have one"
                                .formatted(pods.family()));
            }
            all.add(
                    new ProxySettings(
                            properties.table(),
                            pods.toString(),
                            services,
                            rangeOf(pods.family(), properties.loadBalancerCidr()),
                            properties.nodes().isEmpty()
                                    ? Set.of(agent.nodeName())
                                    : properties.nodes(),
                            all.isEmpty()
                                    ? new HostDns(
                                            IpAddress.canonical(properties.dnsAddress()), dnsPort)
                                    : null,
                            properties.allowExternalTraffic() || properties.multiHost(),
                            UserNamespace.isInitial(),
                            podNetworks.size() > 1,
                            NodeNamespace.isEntered()
                                    ? null
                                    : rangeOf(pods.family(), properties.nodeCidr())));
        }
        return all;
    }

    private static @Nullable String rangeOf(IpFamily family, @Nullable String ranges) {
        return ranges(ranges).filter(each -> IpFamily.of(each) == family).findFirst().orElse(null);
    }

    private static Stream<String> ranges(@Nullable String onePerFamily) {
        return onePerFamily == null
                ? Stream.of()
                : IpPrefix.parseOnePerFamily(onePerFamily).stream().map(IpPrefix::toString);
    }

    /** Restores the rules and routes whenever another program has removed them. */
    private static NftTableProbe startProbe(
            ProxySettings settings,
            NetworkRulesGate gate,
            @Nullable PodRouteController routes,
            Informer<Node> node,
            List<UnprotectedPodStopper> stoppers)
            throws IOException {
        var probe = NftTableProbe.open(settings.family(), settings.table());
        var proxy = gate.proxy();
        probe.alsoRun(() -> {
            proxy.checkHost(podCidrs(node));
            gate.reportUnenforcedPolicies();
            stoppers.forEach(each ->
                    each.check(settings.family(), pod -> gate.exposure(pod, probe::isDropped)));
        });
        probe.start(
                proxy::hasWritten,
                () -> {
                    proxy.restore();
                    if (routes != null) {
                        routes.restore();
                    }
                });
        return probe;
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
                Stream.concat(
                                ranges(properties.serviceCidr()),
                                ranges(properties.loadBalancerCidr()))
                        .toList();
        try {
            HostNetworkRulesCleaner.remove(host, properties.table(), agent.clusterCidr(), networks);
        } catch (IOException e) {
            LOG.warn("Service rules may remain on this host: {}", e.getMessage());
        }
    }

    private static NodeDnsServer.Settings dnsSettings(
            ServiceProxyProperties properties, AgentProperties agent) {

        return new NodeDnsServer.Settings(
                agent.clusterDomain(),
                ProxySettings.bridgeAddress(agent.clusterCidr()),
                Rootless.isEntered()
                        ? Rootless.HOST_ADDRESS
                        : ProxySettings.bridgeAddress(
                                Objects.requireNonNullElse(
                                        properties.nodeCidr(), agent.clusterCidr())),
                Path.of("/etc/resolv.conf"),
                agent.dataDir().resolve("dns-port"),
                properties.dnsHosts());
    }

    private static List<String> podCidrs(Informer<Node> nodes) {
        return nodes.store().list().stream()
                .map(Node::getSpec)
                .filter(Objects::nonNull)
                .flatMap(spec -> spec.getPodCIDRs().stream())
                .toList();
    }

    private static String zone(Informer<Node> nodes) {
        return nodes.store().list().stream()
                .map(node -> node.getMetadata().getLabels())
                .filter(Objects::nonNull)
                .map(labels -> labels.getOrDefault("topology.kubernetes.io/zone", ""))
                .findFirst()
                .orElse("");
    }

    /** Opens the firewall for a node of this host, and holds its running Pods to their policies. */
    public void addNode(AgentProperties node, Informer<Pod> pods, UnprotectedPodStopper stopper) {
        for (var ports : firewallPorts) {
            ports.open("TCP", node.listenPort());
            ports.openDeclaredPorts(node.nodeName(), pods);
        }
        stoppers.add(stopper);
    }

    public void setHostPorts(String podUid, List<PodHostPort> ports) {
        families.forEach(each -> each.proxy().hostPorts(podUid, ports));
    }

    /**
     * Returns the cluster DNS servers, or an empty list if the service proxy is not working. Pods
     * then use the host's DNS servers.
     */
    public List<String> dnsServers() {
        var proxy = families.getFirst().proxy();
        return proxy.awaitWorking() || proxy.isRelaying() ? List.of(dnsAddress) : List.of();
    }

    /** Returns why Services and NetworkPolicies do not work on this host, or null if they do. */
    public @Nullable NetworkRulesProblem rulesFailure() {
        return families.stream()
                .map(NetworkRulesGate::failure)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns null for a family that the cluster lacks, whose packets the bridge drops. */
    private @Nullable NetworkRulesGate rulesFor(String address) {
        return families.stream()
                .filter(each -> each.proxy().family() == IpFamily.of(address))
                .findFirst()
                .orElse(null);
    }

    @Override
    public @Nullable String bindAddresses(Sandbox sandbox) {
        try {
            if (sources != null) {
                sources.bind(sandbox.id(), sandbox.ips());
            }
            return null;
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "the agent is stopping";
        }
    }

    @Override
    public boolean forbidsRawSockets() {
        return families.getFirst().isUnfiltered();
    }

    @Override
    public void beginBinding(Sandbox sandbox) {
        Thread.startVirtualThread(() -> bindAddresses(sandbox));
    }

    @Override
    public void admit(Pod pod, String address) {
        try {
            var rules = rulesFor(address);
            if (rules != null && !rules.admit(pod, address)) {
                LOG.warn(
                        "pod {} starts before the NetworkPolicies of its peers allow it",
                        pod.getMetadata().getName());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public @Nullable String enforcePolicies(Pod pod, String container, String address) {
        try {
            var rules = rulesFor(address);
            return rules == null ? null : rules.enforce(pod, container, address);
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
