package dev.kaptan.standalone.config;

import static dev.kaptan.standalone.config.ClusterOptions.LOOPBACK;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.config.AgentSettings;
import dev.kaptan.agent.config.CdiProperties;
import dev.kaptan.agent.config.CsiProperties;
import dev.kaptan.agent.config.EvictionProperties;
import dev.kaptan.agent.config.ServiceProxyProperties;
import dev.kaptan.agent.config.ShutdownProperties;
import dev.kaptan.api.http.ListenAddress;
import dev.kaptan.controller.ControllerProperties;
import dev.kaptan.controller.ControllerProperties.ClusterSigning;
import dev.kaptan.gateway.GatewayProperties;
import dev.kaptan.gateway.GatewayProperties.Audit;
import dev.kaptan.gateway.GatewayProperties.AuditWebhook;
import dev.kaptan.gateway.GatewayProperties.AuthenticationTokenWebhook;
import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.scheduler.boot.SchedulerProperties;
import dev.kaptan.service.boot.KnownProperties;
import dev.kaptan.standalone.datadir.ClusterConfig;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.datadir.RegistriesFile;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.state.StateNodes;
import dev.kaptan.state.StateProperties;
import dev.kaptan.state.client.StoreEndpoints;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.unit.DataSize;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The settings of each service in a standalone cluster. Each method throws Spring Boot's {@code
 * BindException} if the environment has an invalid value.
 *
 * @param environment the user's values for the properties that the cluster does not decide
 */
public record ServiceSettings(ClusterOptions options, ClusterPki pki, Environment environment) {

    public static final int SCHEDULER_PORT = 10259;
    public static final int CONTROLLERS_PORT = 10257;

    /** Members on separate hosts then replace a lost leader no later than etcd's do (ADR 97). */
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(500);

    /** See {@link #processEnvironment}. */
    public static ServiceSettings of(ClusterOptions options, ClusterPki pki) {
        return new ServiceSettings(options, pki, processEnvironment(options.features().config()));
    }

    /**
     * Reads {@code --set}, and then the system properties and environment variables of this
     * process.
     *
     * @throws UserException if one of them names no property of its service
     */
    public static Environment processEnvironment(ClusterConfig config) {
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(
                        new MapPropertySource(
                                PropertyBinder.OPTIONS,
                                Map.copyOf(ClusterConfig.pairs(config.list(ClusterSetting.SET)))));
        ConfigurationPropertySources.attach(environment);
        KnownProperties.requireKnown(
                environment,
                List.of(
                        StateProperties.class,
                        GatewayProperties.class,
                        ControllerProperties.class,
                        SchedulerProperties.class,
                        AgentProperties.class,
                        EvictionProperties.class,
                        ShutdownProperties.class,
                        CsiProperties.class,
                        CdiProperties.class,
                        ServiceProxyProperties.class),
                StateNodes.enginePrefixes(environment));
        return environment;
    }

    /**
     * Returns the settings of a store member.
     *
     * @param cluster the store's initial members; empty for a single member
     * @param joins whether the member was added to an existing store
     */
    public StateProperties state(StoreMember member, List<StoreMember> cluster, boolean joins) {
        var initial =
                cluster.stream()
                        .map(each -> each.name() + "=" + each.peerUrl())
                        .collect(Collectors.joining(","));
        return state(member, cluster.size() > 1 ? initial : "", joins);
    }

    /**
     * Returns the settings of a store member.
     *
     * @param initialCluster the value that {@code etcdctl member add} prints; empty for a single
     *     member
     */
    public StateProperties state(StoreMember member, String initialCluster, boolean joins) {
        var plane = options.controlPlane();
        var ca = pki.file("etcd/ca.crt");
        long quota =
                StoreQuotaCalculator.bytes(
                        Runtime.getRuntime().maxMemory(), options.stateMembers());
        return bind(
                StateProperties.class,
                state -> {
                    state.set(StateProperties::name, member.name())
                            .set(
                                    StateProperties::dataDir,
                                    options.dataDirectory().resolve(member.directory()))
                            .set(StateProperties::quota, DataSize.ofBytes(quota))
                            .set(
                                    StateProperties::listen,
                                    (plane == null ? LOOPBACK : "0.0.0.0") + ":" + member.port())
                            .set(
                                    StateProperties::tls,
                                    new StateProperties.Tls(
                                            pki.file("etcd/server.crt"),
                                            pki.file("etcd/server.key"),
                                            ca.toString()));
                    if (options.stateMembers() > 1 || plane != null) {
                        state.set(
                                        StateProperties::peerListen,
                                        member.peerHost() + ":" + member.peerPort())
                                .set(
                                        StateProperties::peerTls,
                                        new StateProperties.PeerTls(
                                                pki.file("etcd/peer.crt"),
                                                pki.file("etcd/peer.key"),
                                                ca));
                    }
                    if (plane != null) { // other control plane nodes use the client port to join or
                        // leave
                        state.set(
                                        StateProperties::advertiseClientUrls,
                                        List.of("https://" + plane.address() + ":" + member.port()))
                                .set(StateProperties::clusterToken, plane.storeToken())
                                .set(
                                        StateProperties::electionTimeout,
                                        environment.containsProperty(
                                                        "kaptan.state.election-timeout")
                                                ? null
                                                : ELECTION_TIMEOUT);
                    }
                    if (!initialCluster.isEmpty()) {
                        state.set(StateProperties::initialCluster, initialCluster)
                                .set(
                                        StateProperties::initialClusterState,
                                        joins
                                                ? StateProperties.InitialClusterState.EXISTING
                                                : StateProperties.InitialClusterState.NEW);
                    }
                });
    }

    public GatewayProperties gateway() {
        var ca = pki.file("ca.crt");
        return bind(
                GatewayProperties.class,
                gateway -> {
                    gateway.set(
                                    GatewayProperties::listen,
                                    new ListenAddress(listenHost(), options.port()))
                            .set(GatewayProperties::advertiseAddress, options.apiAddress())
                            .set(
                                    GatewayProperties::bridgeAddress,
                                    options.apiEndpoint().equals(options.apiAddress())
                                            ? null
                                            : options.apiEndpoint())
                            .set(
                                    GatewayProperties::serviceCidr,
                                    options.services().clusterIpRanges())
                            .set(
                                    GatewayProperties::kubernetesVersion,
                                    options.features().release().toString())
                            .set(
                                    GatewayProperties::storeIdFile,
                                    new DataDirectoryLayout(options.dataDirectory()).storeId())
                            .set(
                                    GatewayProperties::uiLoginsFile,
                                    new DataDirectoryLayout(options.dataDirectory())
                                            .uiLogins(NodeContainerEnvironment.ownsLocalhost()))
                            .set(GatewayProperties::encryptionProviderConfig, pki.encryptionKeys())
                            .set(
                                    GatewayProperties::tls,
                                    new GatewayProperties.Tls(
                                            pki.file("apiserver.crt"),
                                            pki.file("apiserver.key"),
                                            ca))
                            .set(
                                    GatewayProperties::kubelet,
                                    new GatewayProperties.Kubelet(
                                            pki.file("apiserver-kubelet-client.crt"),
                                            pki.file("apiserver-kubelet-client.key"),
                                            ca))
                            .set(
                                    GatewayProperties::frontProxy,
                                    new GatewayProperties.FrontProxy(
                                            pki.file("front-proxy-client.crt"),
                                            pki.file("front-proxy-client.key"),
                                            pki.file("front-proxy-ca.crt")))
                            .set(
                                    GatewayProperties::components,
                                    Map.of(
                                            "scheduler",
                                            health(SCHEDULER_PORT),
                                            "controller-manager",
                                            health(CONTROLLERS_PORT)))
                            .in(GatewayProperties::serviceAccount)
                            .set(GatewayProperties.ServiceAccount::signingKey, pki.file("sa.key"));
                    setStore(gateway.in(GatewayProperties::store), options.store(pki));
                    addAdministratorsFiles(gateway);
                });
    }

    /** Adds the configuration files that an administrator has put in the data directory. */
    private void addAdministratorsFiles(PropertyBinder<GatewayProperties> gateway) {
        var directory = options.dataDirectory();
        gateway.set(
                        GatewayProperties::authenticationConfig,
                        ifExists(directory.resolve("authentication.yaml")))
                .set(
                        GatewayProperties::authorizationConfig,
                        ifExists(directory.resolve("authorization.yaml")))
                .set(
                        GatewayProperties::authorizationPolicyFile,
                        ifExists(directory.resolve("abac.jsonl")))
                .in(GatewayProperties::authenticationTokenWebhook)
                .set(
                        AuthenticationTokenWebhook::configFile,
                        ifExists(directory.resolve("token-webhook.yaml")));
        var layout = new DataDirectoryLayout(directory);
        var webhook = ifExists(layout.auditWebhook());
        if (environment.containsProperty("kaptan.gateway.audit.policy-file")) {
            gateway.in(GatewayProperties::audit).setDefault(Audit::logPath, layout.auditLog());
        }
        if (Files.exists(layout.auditPolicy()) || webhook != null) { // a webhook needs a policy
            gateway.in(GatewayProperties::audit)
                    .set(Audit::policyFile, layout.auditPolicy())
                    .set(Audit::logPath, layout.auditLog())
                    .in(Audit::webhook)
                    .set(AuditWebhook::configFile, webhook);
        }
    }

    private static @Nullable Path ifExists(Path file) {
        return Files.exists(file) ? file : null;
    }

    private static void setStore(
            PropertyBinder<GatewayProperties.Store> binder, StoreEndpoints store) {
        var tls = store.tls();
        var identity = store.identity();
        binder.set(GatewayProperties.Store::endpoints, store.uris())
                .set(
                        GatewayProperties.Store::certificate,
                        identity == null ? null : identity.certificate())
                .set(GatewayProperties.Store::key, identity == null ? null : identity.key())
                .set(GatewayProperties.Store::ca, tls == null ? null : tls.ca());
    }

    private String listenHost() {
        return options.listensOnAllAddresses() ? "0.0.0.0" : LOOPBACK;
    }

    private URI health(int port) {
        return URI.create("http://" + LOOPBACK + ":" + options.offsetPort(port) + "/healthz");
    }

    public SchedulerProperties scheduler() {
        return bind(
                SchedulerProperties.class,
                scheduler -> scheduler.set(SchedulerProperties::leaderElect, leaderElect()));
    }

    public ControllerProperties controllers() {
        var ca = pki.file("ca.crt");
        return bind(
                ControllerProperties.class,
                controllers ->
                        controllers
                                .set(
                                        ControllerProperties::clusterCidr,
                                        options.services()
                                                .family()
                                                .podRanges(options.podCidrPool()))
                                .set(
                                        ControllerProperties::loadBalancerCidr,
                                        options.services().loadBalancerRanges())
                                .set(ControllerProperties::clusterDns, options.services().dnsIp())
                                .set(ControllerProperties::leaderElect, leaderElect())
                                .set(ControllerProperties::rootCa, ca)
                                .in(ControllerProperties::clusterSigning)
                                .set(ClusterSigning::certificate, ca)
                                .set(ClusterSigning::key, pki.file("ca.key")));
    }

    /**
     * Returns whether to use leader election. It is needed only with an external store or a
     * multi-node control plane; otherwise it would just add writes and delay recovery from a crash.
     */
    private boolean leaderElect() {
        return options.etcd() != null || options.controlPlane() != null;
    }

    /**
     * Returns the settings of a node agent.
     *
     * @param serviceProxy whether it runs the service proxy of its network stack
     */
    public AgentSettings agent(int index, boolean serviceProxy) {
        return agent(
                environment,
                agent -> {
                    addNode(agent, index);
                    addEngine(agent);
                },
                serviceProxy ? proxy -> addServiceProxy(proxy, index) : _ -> {});
    }

    static AgentSettings agent(
            Environment environment,
            Consumer<PropertyBinder<AgentProperties>> agent,
            Consumer<PropertyBinder<ServiceProxyProperties>> serviceProxy) {
        return new AgentSettings(
                PropertyBinder.bind(environment, AgentProperties.class, agent),
                PropertyBinder.bind(
                        environment, EvictionProperties.class, ServiceSettings::addEviction),
                PropertyBinder.bind(environment, ShutdownProperties.class, _ -> {}),
                PropertyBinder.bind(environment, CsiProperties.class, _ -> {}),
                PropertyBinder.bind(environment, CdiProperties.class, _ -> {}),
                PropertyBinder.bind(environment, ServiceProxyProperties.class, serviceProxy));
    }

    private static void addEviction(PropertyBinder<EvictionProperties> eviction) {
        eviction.setDefault(
                        EvictionProperties::evictionHard,
                        WorkstationEvictionThresholds.EVICTION_HARD)
                .setDefault(
                        EvictionProperties::imageGcHighThresholdPercent,
                        WorkstationEvictionThresholds.IMAGE_GC_HIGH_THRESHOLD_PERCENT);
    }

    private void addNode(PropertyBinder<AgentProperties> agent, int index) {
        var node = options.nodeNames().get(index);
        var mounts = options.features().config().list(ClusterSetting.NODE_MOUNT, node);
        agent.set(AgentProperties::nodeName, node)
                .set(AgentProperties::mounts, mounts.isEmpty() ? null : mounts)
                .set(AgentProperties::dataDir, options.dataDirectory().resolve("nodes/" + node))
                .set(
                        AgentProperties::clusterCidr,
                        options.services().family().podRanges(options.engine().podRange()))
                .set(
                        AgentProperties::listen,
                        options.agentAddress(index) + ":" + options.agentPort(index))
                .set(AgentProperties::nodeAddress, String.join(",", options.hostAddresses(index)))
                .set(
                        AgentProperties::hostPortAddress,
                        options.nodes() > 1 && !options.hasSeparateNodes()
                                ? options.nodeAddress(index)
                                : null)
                .set(
                        AgentProperties::tls,
                        new AgentProperties.Tls(
                                pki.file("kubelet-" + node + ".crt"),
                                pki.file("kubelet-" + node + ".key"),
                                pki.file("ca.crt")));
    }

    private void addEngine(PropertyBinder<AgentProperties> agent) {
        switch (options.engine()) {
            case NodeEngine.Simulated _ -> {
                agent.set(AgentProperties::simulated, true).set(AgentProperties::nodesOnEngine, 1);
                return;
            }
            case NodeEngine.Docker(var host, _) -> agent.set(AgentProperties::dockerHost, host);
            case NodeEngine.Embedded(var directory, _) ->
                    agent.set(AgentProperties::engineDir, directory)
                            .set(
                                    AgentProperties::builtInCni,
                                    options.features().has(BuiltInComponent.CNI))
                            .set(
                                    AgentProperties::imageSource,
                                    NodeContainerEnvironment.outerEngine());
        }
        if (options.engine() instanceof NodeEngine.Docker docker
                && !docker.network().equals(NodeEngine.Docker.SHARED_NETWORK)) {
            agent.set(AgentProperties::network, docker.network());
        }
        var data = options.dataDirectory();
        agent.set(AgentProperties::nodesOnEngine, options.nodes())
                .setDefault(
                        AgentProperties::registryLogins,
                        new RegistriesFile(data).logins(options.features().config()))
                .set(
                        AgentProperties::pullRecordsDir,
                        EmbeddedEngine.pullRecords(EngineSelector.directory(data)))
                .set(AgentProperties::toolsDir, EngineSelector.tools(data));
    }

    private void addServiceProxy(PropertyBinder<ServiceProxyProperties> proxy, int index) {
        var services = options.services();
        proxy.set(ServiceProxyProperties::enabled, true)
                .set(
                        ServiceProxyProperties::allServices,
                        options.features().has(BuiltInComponent.KUBE_PROXY))
                .set(ServiceProxyProperties::table, options.ruleTable())
                .set(
                        ServiceProxyProperties::kubeconfig,
                        pki.kubeconfig(CertificateSubjects.NETWORK))
                .set(ServiceProxyProperties::serviceCidr, services.clusterIpRanges())
                .set(ServiceProxyProperties::loadBalancerCidr, services.loadBalancerRanges())
                .set(ServiceProxyProperties::dnsAddress, services.dnsIp())
                .set(
                        ServiceProxyProperties::multiHost,
                        options.advertiseAddress() != null || options.isInNamespace(index))
                .set(
                        ServiceProxyProperties::allowExternalTraffic,
                        options.allowExternalTraffic()
                                || NodeContainerEnvironment.publishingEngine() != null);
        if (options.hasSeparateNodes()) {
            proxy.set(ServiceProxyProperties::nodeCidr, options.nodeRanges());
        } else {
            proxy.set(ServiceProxyProperties::nodes, new LinkedHashSet<>(options.nodeNames()));
        }
    }

    private <R> R bind(Class<R> type, Consumer<PropertyBinder<R>> decided) {
        return PropertyBinder.bind(environment, type, decided);
    }
}
