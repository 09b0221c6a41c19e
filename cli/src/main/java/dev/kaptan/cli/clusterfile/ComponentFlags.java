package dev.kaptan.cli.clusterfile;

import dev.kaptan.api.engine.rest.service.ServiceAllocator.NodePortRange;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.standalone.datadir.ClusterSetting;

import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the flags of Kubernetes' components, which kind and k3d pass on. */
record ComponentFlags(OptionsBuilder options) {
    private static final String NO_EQUIVALENT = "is not supported: Kaptan has no such setting";
    private static final String NO_EFFECT = "has no effect: Kaptan's components are one process";

    private static final Map<String, String> API_SERVER =
            table(
                    "kaptan.gateway.",
                    """
                    enable-admission-plugins=enabled-admission-plugins disable-admission-plugins=disabled-admission-plugins
                    service-account-issuer=service-account.issuer anonymous-auth=anonymous
                    oidc-issuer-url=oidc.issuer-url oidc-client-id=oidc.client-id oidc-ca-file=oidc.ca-file
                    oidc-username-claim=oidc.username-claim oidc-username-prefix=oidc.username-prefix
                    oidc-groups-claim=oidc.groups-claim oidc-groups-prefix=oidc.groups-prefix oidc-signing-algs=oidc.signing-algs
                    audit-policy-file=audit.policy-file audit-webhook-config-file=audit.webhook.config-file
                    audit-log-maxsize=audit.log-maxsize audit-log-maxbackup=audit.log-maxbackup
                    authentication-config=authentication-config authorization-config=authorization-config
                    authentication-token-webhook-config-file=authentication-token-webhook.config-file
                    authentication-token-webhook-version=authentication-token-webhook.version
                    authentication-token-webhook-cache-ttl=authentication-token-webhook.cache-ttl
                    token-auth-file=token-file request-timeout=limits.request-timeout
                    max-requests-inflight=limits.max-requests-inflight
                    max-mutating-requests-inflight=limits.max-mutating-requests-inflight
                    """);

    private static final Map<String, String> CONTROLLERS =
            table(
                    "kaptan.controller.",
                    """
                    node-monitor-grace-period=node-monitor-grace-period node-eviction-rate=node-eviction-rate
                    terminated-pod-gc-threshold=terminated-pod-threshold
                    """);

    private static final Map<String, String> KUBELET =
            table(
                    "kaptan.agent.",
                    """
                    max-pods=max-pods allowed-unsafe-sysctls=allowed-unsafe-sysctls seccomp-default=seccomp-default
                    pod-max-pids=pod-pids-limit pod-pids-limit=pod-pids-limit
                    eviction-minimum-reclaim=node-pressure.eviction-minimum-reclaim
                    eviction-pressure-transition-period=node-pressure.eviction-pressure-transition-period
                    shutdown-grace-period=shutdown.grace-period
                    shutdown-grace-period-critical-pods=shutdown.grace-period-critical-pods
                    container-log-max-files=container-log-max-files sync-frequency=sync-frequency
                    eviction-hard=node-pressure.eviction-hard eviction-soft=node-pressure.eviction-soft
                    image-gc-high-threshold=node-pressure.image-gc-high-threshold-percent
                    image-gc-low-threshold=node-pressure.image-gc-low-threshold-percent
                    image-gc-high-threshold-percent=node-pressure.image-gc-high-threshold-percent
                    image-gc-low-threshold-percent=node-pressure.image-gc-low-threshold-percent
                    """);

    /** Flags with the values that describe what Kaptan does anyway. */
    private static final Pattern ALWAYS =
            Pattern.compile(
                    """
                    authorization-mode=(Node,RBAC|RBAC,Node|Webhook) | authentication-token-webhook=true
                    | allow-privileged=true | enable-aggregator-routing=true | enable-bootstrap-token-auth=true
                    | service-account-(signing-)?key-file=/etc/kubernetes/pki/sa\\.(key|pub)
                    | (server-tls-bootstrap|rotate-(server-)?certificates)=true | (cpu|topology)-manager-policy=none
                    | secrets-encryption=true | fail-swap-on=false | read-only-port=0
                    | horizontal-pod-autoscaler-sync-period=15s
                    """,
                    Pattern.COMMENTS);

    /** Flags that tune or expose the processes of Kubernetes, and change no response. */
    private static final Pattern OF_PROCESSES =
            Pattern.compile(
                    """
                    v | vmodule | profiling | bind-address | address | leader-elect.* | kube-api-(qps|burst)
                    | listen-metrics-urls | metrics-bind-address | unsafe-no-fsync | conntrack.* | cgroup-(driver|root)
                    | serialize-image-pulls | max-parallel-image-pulls | registry-(pull-)?(qps|burst) | audit-log-maxage
                    | (namespace|deployment-controller|pvclaimbinder|resource-quota|attach-detach-reconcile)-sync-period
                    | concurrent-.* | event-(qps|burst|record-qps) | node-monitor-period | node-status-update-frequency
                    | (secure-)?port | healthz-(bind-address|port) | logging(-format)? | runtime-request-timeout
                    | protect-kernel-defaults | fail-cgroup-?v1 | audit-log-(format|compress) | housekeeping-interval | etcd-expose-metrics | debug
                    """,
                    Pattern.COMMENTS);

    private static Map<String, String> table(String prefix, String entries) {
        return Stream.of(entries.strip().split("\\s+"))
                .map(entry -> entry.split("=", 2))
                .collect(
                        Collectors.toUnmodifiableMap(
                                entry -> entry[0], entry -> prefix + entry[1]));
    }

    /**
     * @param files returns the host's path of a file that the API server names, or null
     */
    void apiServer(
            String flag, String value, Function<Path, @Nullable Path> files, FileField field) {
        boolean isFile =
                flag.endsWith("-file") || flag.endsWith("-config") || flag.equals("audit-log-path");
        var file = isFile ? files.apply(Path.of(value)) : null;
        if (flag.equals("runtime-config")) {
            switches(value, (key, on) -> runtimeConfig(key, on, field));
        } else if (flag.equals("audit-log-path")) {
            if (file == null) {
                field.note("is logs/audit.log in the data directory instead");
            } else {
                set("kaptan.gateway.audit.log-path", file.toString(), field);
            }
        } else if (isFile && file == null && API_SERVER.containsKey(flag)) {
            field.refuse("names " + value + ", which is in no mount of the first node");
        } else {
            translate(API_SERVER, flag, file == null ? value : file.toString(), field);
        }
    }

    void controllerManager(String flag, String value, FileField field) {
        translate(CONTROLLERS, flag, value, field);
    }

    void clusterDomain(String domain, FileField field) {
        if (!domain.equals("cluster.local")) {
            set("kaptan.agent.cluster-domain", domain, field);
            options.add(ClusterSetting.TLS_SAN, "kubernetes.default.svc." + domain, field);
        }
    }

    /** All but these only choose and tune the means of kube-proxy. */
    void kubeProxy(String flag, String value, FileField field) {
        if (flag.matches("feature-gates|node-?port-addresses|masquerade-all")) {
            other(flag, value, field);
        } else {
            field.note("has no effect: Kaptan's service proxy uses nftables");
        }
    }

    /** Takes a flag that has no equivalent, such as one of the scheduler. */
    void other(String flag, String value, FileField field) {
        translate(Map.of(), flag, value, field);
    }

    void kubelet(String flag, String value, String node, FileField field) {
        var items = Stream.of(value.split(",")).map(String::strip).filter(item -> !item.isEmpty());
        switch (flag) {
            case "node-labels", "node-label" ->
                    items.forEach(label ->
                            options.add(
                                    ClusterSetting.NODE_LABEL,
                                    label.contains("=") ? label : label + "=",
                                    node,
                                    field));
            case "register-with-taints", "node-taint" ->
                    items.forEach(
                            taint -> options.add(ClusterSetting.NODE_TAINT, taint, node, field));
            case "cluster-domain" -> clusterDomain(value, field);
            case "authorization-mode" ->
                    field.note("has no effect: the node always authorizes its clients");
            case "kube-reserved", "system-reserved" ->
                    field.note(
                            "has no effect: kaptan.agent.reserved-memory reserves for all nodes");
            case "container-log-max-size" ->
                    set(
                            "kaptan.agent." + flag,
                            value.replaceFirst("i$", "").toLowerCase(Locale.ROOT),
                            field);
            case "eviction-minimum-reclaim" ->
                    translate(KUBELET, flag, value.replace('<', '='), field);
            default -> {
                if (KUBELET.containsKey(flag)) {
                    field.note("applies to all nodes");
                }
                translate(KUBELET, flag, value, field);
            }
        }
    }

    private void translate(
            Map<String, String> properties, String flag, String value, FileField field) {
        var property = properties.get(flag);
        if (flag.equals("feature-gates")) {
            switches(value, (gate, on) -> featureGate(gate, on, field));
        } else if (flag.equals("service-node-port-range")) {
            nodePortRange(value, field);
        } else if (property != null) {
            set(property, value, field);
        } else if (OF_PROCESSES.matcher(flag).matches()) {
            field.note(NO_EFFECT);
        } else if (!ALWAYS.matcher(flag + "=" + value).matches()) {
            field.refuse((field.path().contains(flag) ? "" : "(" + flag + ") ") + NO_EQUIVALENT);
        }
    }

    /** A file narrows the range in order to publish all of it. */
    private static void nodePortRange(String range, FileField field) {
        var ends = range.split("-", -1);
        var own = NodePortRange.DEFAULT;
        var ports = "node ports are %d to %d".formatted(own.first(), own.last());
        if (areNodePorts(NumberUtils.toInt(ends[0]), NumberUtils.toInt(ends[ends.length - 1]))) {
            field.note("has no effect: " + ports + ", and all are on localhost");
        } else {
            field.refuse(
                    "is not supported: " + ports + ", because the nodes share the host's ports");
        }
    }

    static boolean areNodePorts(int first, int last) {
        return NodePortRange.DEFAULT.contains(first) && NodePortRange.DEFAULT.contains(last);
    }

    private void set(String property, String value, FileField field) {
        options.add(ClusterSetting.SET, property + "=" + value, field);
    }

    private static void switches(String list, BiConsumer<String, Boolean> each) {
        Stream.of(list.split(","))
                .map(entry -> entry.strip().split("=", 2))
                .filter(pair -> !pair[0].isEmpty())
                .forEach(pair ->
                        each.accept(pair[0], pair.length == 1 || Boolean.parseBoolean(pair[1])));
    }

    void featureGate(String gate, boolean on, FileField field) {
        new FeatureGateReader(options.release()).read(gate, on, field);
    }

    void runtimeConfig(String key, boolean on, FileField field) {
        boolean served =
                key.matches("api/(ga|v1)")
                        || (key.equals("api/all") && !on)
                        || BuiltInKinds.kinds(options.release()).all().stream()
                                .anyMatch(kind ->
                                        key.equals(kind.apiVersion())
                                                || key.equals(
                                                        kind.apiVersion() + "/" + kind.plural()));
        if (on != served) {
            field.refuse(
                    "is not supported: kaptan up serves the stable APIs of its release, and cannot turn %s %s"
                            .formatted(key, on ? "on" : "off"));
        }
    }
}
