package dev.kaptan.standalone.config;

import static dev.kaptan.standalone.config.ClusterOptions.LOOPBACK;

import dev.kaptan.helpers.BuiltInComponent;
import dev.kaptan.runtime.embedded.EmbeddedEngine;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;
import dev.kaptan.standalone.engine.EngineSelector;
import dev.kaptan.standalone.engine.NodeEngine;
import dev.kaptan.standalone.join.ControlPlaneConfig;
import dev.kaptan.standalone.pki.CertificateSubjects;
import dev.kaptan.standalone.pki.ClusterPki;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.state.client.StoreEndpoints;

import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The properties of each service in a standalone cluster, as {@code --name=value} arguments. */
public record ComponentArguments(ClusterOptions options, ClusterPki pki) {

    public static final int SCHEDULER_PORT = 10259;
    public static final int CONTROLLERS_PORT = 10257;

    /**
     * The size of the store's log segments. It is small because up to two segments stay in the heap
     * that all services share.
     */
    private static final String SEGMENT_SIZE = "8MB";

    /**
     * Maps the optional configuration files in the data directory to the properties that enable
     * them.
     */
    private static final Map<String, String> USER_CONFIG_FILES =
            Map.of(
                    "authentication.yaml",
                    "kaptan.gateway.authentication-config",
                    "token-webhook.yaml",
                    "kaptan.gateway.authentication-token-webhook.config-file",
                    "authorization.yaml",
                    "kaptan.gateway.authorization-config",
                    "abac.jsonl",
                    "kaptan.gateway.authorization-policy-file");

    /**
     * Returns the arguments of a store member.
     *
     * @param cluster the store's initial members; empty for a single member
     * @param joins whether the member was added to an existing store
     */
    public String[] state(StoreMember member, List<StoreMember> cluster, boolean joins) {
        var initial =
                cluster.stream()
                        .map(each -> each.name() + "=" + each.peerUrl())
                        .collect(Collectors.joining(","));
        return state(member, cluster.size() > 1 ? initial : "", joins);
    }

    /**
     * Returns the arguments of a store member.
     *
     * @param initialCluster the value that {@code etcdctl member add} prints; empty for a single
     *     member
     */
    public String[] state(StoreMember member, String initialCluster, boolean joins) {
        var plane = options.controlPlane();
        var arguments = new ArrayList<>(List.of(stateBase(member)));
        if (options.stateMembers() > 1 || plane != null) {
            arguments.addAll(peers(member));
        }

        if (plane == null) {
            arguments.add(property("kaptan.state.listen", LOOPBACK + ":" + member.port()));
        } else {
            arguments.addAll(advertiseMember(member, plane));
        }
        if (!initialCluster.isEmpty()) {
            arguments.add(property("kaptan.state.initial-cluster", initialCluster));
            arguments.add(
                    property("kaptan.state.initial-cluster-state", joins ? "existing" : "new"));
        }
        return arguments.toArray(String[]::new);
    }

    /**
     * Returns the properties that expose the member's client port, which other control plane nodes
     * use to join or leave the store.
     */
    private static List<String> advertiseMember(StoreMember member, ControlPlaneConfig plane) {
        return List.of(
                property("kaptan.state.listen", "0.0.0.0:" + member.port()),
                property(
                        "kaptan.state.advertise-client-urls",
                        "https://" + plane.address() + ":" + member.port()),
                property("kaptan.state.cluster-token", plane.storeToken()));
    }

    private String[] stateBase(StoreMember member) {
        return arguments(
                property("kaptan.state.name", member.name()),
                property(
                        "kaptan.state.data-dir",
                        options.dataDirectory().resolve(member.directory())),
                property("kaptan.state.quota", quota() + "B"),
                property("kaptan.state.segment-size", SEGMENT_SIZE),
                property("kaptan.state.tls.certificate", pki.file("etcd/server.crt")),
                property("kaptan.state.tls.key", pki.file("etcd/server.key")),
                property("kaptan.state.tls.client-ca", pki.file("etcd/ca.crt")));
    }

    private long quota() {
        return StoreQuotaCalculator.bytes(Runtime.getRuntime().maxMemory(), options.stateMembers());
    }

    private List<String> peers(StoreMember member) {
        return List.of(
                property("kaptan.state.peer-listen", member.peerHost() + ":" + member.peerPort()),
                property("kaptan.state.peer-tls.certificate", pki.file("etcd/peer.crt")),
                property("kaptan.state.peer-tls.key", pki.file("etcd/peer.key")),
                property("kaptan.state.peer-tls.ca", pki.file("etcd/ca.crt")));
    }

    public String[] gateway() {
        var arguments = new ArrayList<>(store(options.store(pki)));
        arguments.addAll(List.of(gatewayBase()));
        if (!options.apiEndpoint().equals(options.apiAddress())) {
            arguments.add(property("kaptan.gateway.bridge-address", options.apiEndpoint()));
        }
        arguments.addAll(userConfigFiles());
        return arguments.toArray(String[]::new);
    }

    /**
     * Returns the properties for the configuration files that an administrator has put in the data
     * directory.
     */
    private List<String> userConfigFiles() {
        var directory = options.dataDirectory();
        var arguments = new ArrayList<String>();
        var policy = new DataDirectoryLayout(directory).auditPolicy();
        var webhook = new DataDirectoryLayout(directory).auditWebhook();
        if (Files.exists(webhook)) {
            arguments.add(property("kaptan.gateway.audit.webhook.config-file", webhook));
        }
        if (Files.exists(policy)
                || Files.exists(webhook)) { // the webhook has no effect without a policy
            arguments.add(property("kaptan.gateway.audit.policy-file", policy));
            arguments.add(
                    property(
                            "kaptan.gateway.audit.log-path",
                            new DataDirectoryLayout(directory).auditLog()));
        }
        USER_CONFIG_FILES.forEach((name, setting) -> {
            var file = directory.resolve(name);
            if (Files.exists(file)) {
                arguments.add(property(setting, file));
            }
        });
        return arguments;
    }

    private static List<String> store(StoreEndpoints store) {
        var arguments = new ArrayList<String>();
        var uris = store.uris().stream().map(URI::toString).collect(Collectors.joining(","));
        arguments.add(property("kaptan.gateway.store.endpoints", uris));
        var tls = store.tls();
        if (tls != null) {
            arguments.add(property("kaptan.gateway.store.ca", tls.ca()));
        }
        var identity = store.identity();
        if (identity != null) {
            arguments.add(property("kaptan.gateway.store.certificate", identity.certificate()));
            arguments.add(property("kaptan.gateway.store.key", identity.key()));
        }
        return arguments;
    }

    /**
     * Returns loopback, or all interfaces if the cluster has an advertise address or its container
     * publishes the port.
     */
    private String listenHost() {
        return options.advertiseAddress() == null && !NodeContainerEnvironment.isPresent()
                ? LOOPBACK
                : "0.0.0.0";
    }

    private String[] gatewayBase() {
        return arguments(
                property("kaptan.gateway.listen", listenHost() + ":" + options.port()),
                property("kaptan.gateway.advertise-address", options.apiAddress()),
                property("kaptan.gateway.service-cidr", options.services().services()),
                property("kaptan.gateway.kubernetes-version", options.release()),
                property("kaptan.gateway.tls.certificate", pki.file("apiserver.crt")),
                property("kaptan.gateway.tls.key", pki.file("apiserver.key")),
                property("kaptan.gateway.tls.client-ca", pki.file("ca.crt")),
                property("kaptan.gateway.service-account.signing-key", pki.file("sa.key")),
                property("kaptan.gateway.encryption-provider-config", pki.encryptionKeys()),
                property("kaptan.gateway.kubelet.ca", pki.file("ca.crt")),
                property(
                        "kaptan.gateway.kubelet.certificate",
                        pki.file("apiserver-kubelet-client.crt")),
                property("kaptan.gateway.kubelet.key", pki.file("apiserver-kubelet-client.key")),
                property("kaptan.gateway.front-proxy.ca", pki.file("front-proxy-ca.crt")),
                property(
                        "kaptan.gateway.front-proxy.certificate",
                        pki.file("front-proxy-client.crt")),
                property("kaptan.gateway.front-proxy.key", pki.file("front-proxy-client.key")),
                property("kaptan.gateway.components.scheduler", health(SCHEDULER_PORT)),
                property("kaptan.gateway.components.controller-manager", health(CONTROLLERS_PORT)));
    }

    private String health(int port) {
        return "http://" + LOOPBACK + ":" + options.offsetPort(port) + "/healthz";
    }

    public String[] scheduler() {
        return arguments(
                property("kaptan.client.kubeconfig", pki.kubeconfig("scheduler.conf")),
                property("kaptan.scheduler.leader-elect", leaderElect()),
                property("server.port", options.offsetPort(SCHEDULER_PORT)));
    }

    public String[] controllers() {
        var arguments = new ArrayList<>(List.of(controllersBase()));
        var disabled = EnumSet.noneOf(BuiltInComponent.class);
        disabled.addAll(options.disabled());
        if (NodeContainerEnvironment.publishingEngine() != null) {
            disabled.add(BuiltInComponent.SERVICELB); // the port publisher takes its place
        }
        if (!disabled.isEmpty()) {
            var keys = disabled.stream().sorted().map(BuiltInComponent::key).toList();
            arguments.add(property("kaptan.controller.disable", String.join(",", keys)));
        }
        return arguments.toArray(String[]::new);
    }

    private String[] controllersBase() {
        return arguments(
                property("kaptan.client.kubeconfig", pki.kubeconfig("controller-manager.conf")),
                property("kaptan.controller.cluster-cidr", options.engine().nodeRanges()),
                property(
                        "kaptan.controller.load-balancer-cidr",
                        options.services().loadBalancerRange()),
                property("kaptan.controller.cluster-dns", options.services().dnsIp()),
                property("kaptan.controller.leader-elect", leaderElect()),
                property("kaptan.controller.root-ca", pki.file("ca.crt")),
                property("kaptan.controller.cluster-signing.certificate", pki.file("ca.crt")),
                property("kaptan.controller.cluster-signing.key", pki.file("ca.key")),
                property("server.port", options.offsetPort(CONTROLLERS_PORT)));
    }

    /**
     * Returns whether to use leader election. It is needed only with an external store or a
     * multi-node control plane; otherwise it would just add writes and delay recovery from a crash.
     */
    private boolean leaderElect() {
        return options.etcd() != null || options.controlPlane() != null;
    }

    public String[] agent(int index) {
        var arguments = new ArrayList<>(List.of(agentBase(index)));
        if (options.nodes() > 1) {
            arguments.add(property("kaptan.agent.host-port-address", options.nodeAddress(index)));
        }
        arguments.add(
                switch (options.engine()) {
                    case NodeEngine.Docker(var host, _) ->
                            property("kaptan.agent.docker-host", host);
                    case NodeEngine.Embedded(var directory, var range) ->
                            property("kaptan.agent.engine-dir", directory);
                    case NodeEngine.Simulated _ -> property("kaptan.agent.simulated", true);
                });
        if (options.engine() instanceof NodeEngine.Docker docker
                && !docker.network().equals(NodeEngine.Docker.SHARED_NETWORK)) {
            arguments.add(property("kaptan.agent.network", docker.network()));
        }
        if (!(options.engine() instanceof NodeEngine.Simulated)) {
            var engine = EngineSelector.directory(options.dataDirectory());
            arguments.add(
                    property("kaptan.agent.pull-records-dir", EmbeddedEngine.pullRecords(engine)));
            arguments.add(
                    property(
                            "kaptan.agent.tools-dir",
                            EngineSelector.tools(options.dataDirectory())));
        }
        var outerEngine = NodeContainerEnvironment.outerEngine();
        if (outerEngine != null && options.engine() instanceof NodeEngine.Embedded) {
            arguments.add(property("kaptan.agent.image-source", outerEngine));
        }
        if (index == 0 && !(options.engine() instanceof NodeEngine.Simulated)) {
            arguments.addAll(serviceProxy());
        }
        return arguments.toArray(String[]::new);
    }

    /** Returns the properties of the host's single service proxy, which all its nodes share. */
    private List<String> serviceProxy() {
        return List.of(
                property("kaptan.agent.service-proxy.enabled", true),
                property("kaptan.agent.service-proxy.table", options.ruleTable()),
                property(
                        "kaptan.agent.service-proxy.kubeconfig",
                        pki.kubeconfig(CertificateSubjects.NETWORK)),
                property("kaptan.agent.service-proxy.service-cidr", options.services().services()),
                property(
                        "kaptan.agent.service-proxy.load-balancer-cidr",
                        options.services().loadBalancerRange()),
                property("kaptan.agent.service-proxy.dns-address", options.services().dnsIp()),
                property(
                        "kaptan.agent.service-proxy.multi-host",
                        options.advertiseAddress() != null),
                property(
                        "kaptan.agent.service-proxy.allow-external-traffic",
                        options.allowExternalTraffic()
                                || NodeContainerEnvironment.publishingEngine() != null),
                property(
                        "kaptan.agent.service-proxy.nodes", String.join(",", options.nodeNames())));
    }

    private String[] agentBase(int index) {
        var node = options.nodeNames().get(index);
        return arguments(
                property("kaptan.client.kubeconfig", pki.kubeconfig("kubelet-" + node + ".conf")),
                property("kaptan.agent.node-name", node),
                property("kaptan.agent.data-dir", options.dataDirectory().resolve("nodes/" + node)),
                property("kaptan.agent.cluster-cidr", options.engine().podRange()),
                property(
                        "kaptan.agent.nodes-on-engine",
                        options.engine() instanceof NodeEngine.Simulated ? 1 : options.nodes()),
                property(
                        "kaptan.agent.listen",
                        options.agentAddress(index) + ":" + options.agentPort(index)),
                property("kaptan.agent.node-address", options.hostAddress(index)),
                property(
                        "kaptan.agent.node-pressure.eviction-hard",
                        WorkstationEvictionThresholds.EVICTION_HARD),
                property(
                        "kaptan.agent.node-pressure.image-gc-high-threshold-percent",
                        WorkstationEvictionThresholds.IMAGE_GC_HIGH_THRESHOLD_PERCENT),
                property("kaptan.agent.tls.certificate", pki.file("kubelet-" + node + ".crt")),
                property("kaptan.agent.tls.key", pki.file("kubelet-" + node + ".key")),
                property("kaptan.agent.tls.client-ca", pki.file("ca.crt")));
    }

    private static String property(String name, Object value) {
        return "--" + name + "=" + value;
    }

    private static String[] arguments(String... properties) {
        return List.of(properties).toArray(String[]::new);
    }
}
