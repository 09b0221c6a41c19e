package dev.kaptan.agent.boot.config;

import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.runtime.LogRotation;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Settings of the node agent.
 *
 * @param nodeName under which the node registers; lower case, as a DNS name
 * @param nodeAddress that Pods and others reach the node at; the address of {@code listen} if
 *     absent
 * @param dataDir where volumes and files of Pods lie; must be visible to the engine at this path
 * @param dockerHost {@code unix:///path} or {@code tcp://host:port}
 * @param containerRuntimeEndpoint {@code unix:///path} of an engine that speaks the CRI and has a
 *     CNI network, such as containerd or CRI-O; takes the place of {@code dockerHost}
 * @param engineDir directory of an engine that Kaptan brings itself, as {@code ./kaptan up} does
 *     where there is no Docker; takes the place of both
 * @param simulated whether containers only seem to run: their Pods get ready, and nothing is
 *     executed; takes the place of every engine
 * @param listen host and port of the kubelet API
 * @param tls the API's certificate and whom it trusts
 * @param allowedClients common names of the certificates that may use the API
 * @param network name of the bridge that Pods of all nodes of this engine share
 * @param clusterCidr range of all Pods: the subnet of the bridge
 * @param nodeLabels beside the well-known ones
 * @param maxPods how many Pods the node takes
 * @param nodesOnEngine how many nodes use the engine; Pods of this one may request its part
 * @param containerLogMaxSize at which a container's log begins a new file; the kubelet's
 *     containerLogMaxSize in the engine's notation
 * @param containerLogMaxFiles how many files of a container's log are kept
 * @param clusterDns addresses of the cluster's DNS servers; Pods use the node's if absent
 * @param clusterDomain that Services are named below
 * @param hostPortAddress where host ports of Pods listen that name no address: of its own for each
 *     node of one machine; all addresses of the machine if absent
 * @param staticPodPath directory with manifests of Pods that this node runs by itself; {@code
 *     manifests} in {@code dataDir} if absent
 * @param allowedUnsafeSysctls kernel parameters that Pods may set beside the safe ones, such as
 *     {@code net.core.somaxconn} or {@code kernel.msg*}; the kubelet's option of this name
 * @param pullRecordsDir records which credentials pulled each image; agents that share an engine
 *     need the same one. {@code image-pulls} in {@code dataDir} if absent
 * @param toolsDir where {@code ./kaptan up} unpacks {@code nft} and other programs that the host
 *     lacks
 */
@ConfigurationProperties("kaptan.agent")
public record AgentProperties(
        String nodeName,
        @Nullable String nodeAddress,
        @DefaultValue("/var/lib/kaptan/agent") Path dataDir,
        @DefaultValue("unix:///var/run/docker.sock") String dockerHost,
        @Nullable String containerRuntimeEndpoint,
        @Nullable Path engineDir,
        @DefaultValue("false") boolean simulated,
        @DefaultValue("127.0.0.1:10250") String listen,
        Tls tls,
        @DefaultValue("kube-apiserver-kubelet-client") List<String> allowedClients,
        @DefaultValue("kaptan") String network,
        @DefaultValue("10.244.0.0/16") String clusterCidr,
        @DefaultValue Map<String, String> nodeLabels,
        @DefaultValue("110") int maxPods,
        @DefaultValue("1") int nodesOnEngine,
        @DefaultValue("10m") String containerLogMaxSize,
        @DefaultValue("5") int containerLogMaxFiles,
        @DefaultValue List<String> clusterDns,
        @DefaultValue("cluster.local") String clusterDomain,
        @Nullable String hostPortAddress,
        @Nullable Path staticPodPath,
        @DefaultValue List<String> allowedUnsafeSysctls,
        @Nullable Path pullRecordsDir,
        @Nullable Path toolsDir) {

    private static final String UNIX = "unix://";

    private static final String DNS_NAME = "[a-z0-9]([-a-z0-9.]*[a-z0-9])?";

    /** PEM files: without them anybody on the machine could run commands in every container. */
    public record Tls(Path certificate, Path key, Path clientCa) {
        @SuppressWarnings("ConstantValue") // the binder passes null for what is absent
        public Tls {
            require("tls.certificate", certificate != null, "a PEM file");
            require("tls.key", key != null, "a PEM file (PKCS#8)");
            require("tls.client-ca", clientCa != null, "a PEM file with the CA of the clients");
        }
    }

    @SuppressWarnings("ConstantValue") // the binder passes null for what is absent
    public AgentProperties {
        require(
                "node-name",
                nodeName != null && nodeName.matches(DNS_NAME),
                "the node's name in lower case letters, digits, '-' and '.'");
        require("tls", tls != null, "the files tls.certificate, tls.key and tls.client-ca");
        require("listen", listen.matches(".+:\\d{1,5}"), "host:port, such as 127.0.0.1:10250");
        require(
                "container-runtime-endpoint",
                containerRuntimeEndpoint == null || containerRuntimeEndpoint.startsWith(UNIX),
                "the engine's socket, such as unix:///run/containerd/containerd.sock");
        require("max-pods", maxPods > 0, "a positive number");
        require("nodes-on-engine", nodesOnEngine > 0, "a positive number");
        require(
                "container-log-max-size",
                containerLogMaxSize.matches(LogRotation.SIZE),
                "a number of bytes, or of k, m or g, such as 10m");
        require("container-log-max-files", containerLogMaxFiles > 0, "a positive number");
        dataDir = dataDir.toAbsolutePath().normalize();
        allowedClients = List.copyOf(allowedClients);
        nodeLabels = Map.copyOf(nodeLabels);
        clusterDns = List.copyOf(clusterDns);
        allowedUnsafeSysctls = List.copyOf(allowedUnsafeSysctls);
        require(
                "allowed-unsafe-sysctls",
                allowedUnsafeSysctls.stream().allMatch(SysctlAllowlist::isNamespaced),
                "parameters that each Pod has for itself: kernel.shm*, kernel.msg*, kernel.sem,"
                        + " fs.mqueue.* and net.*");
    }

    private static void require(String property, boolean met, String what) {
        if (!met) {
            throw new IllegalArgumentException(
                    "set kaptan.agent.%s to %s".formatted(property, what));
        }
    }

    /** Of the engine that speaks the CRI. */
    public @Nullable Path criSocket() {
        return containerRuntimeEndpoint == null
                ? null
                : Path.of(containerRuntimeEndpoint.substring(UNIX.length()));
    }

    public Path pullRecords() {
        return pullRecordsDir == null ? dataDir.resolve("image-pulls") : pullRecordsDir;
    }

    public String listenHost() {
        return listen.substring(0, listen.lastIndexOf(':'));
    }

    public int listenPort() {
        return Integer.parseInt(listen.substring(listen.lastIndexOf(':') + 1));
    }

    /** Where others reach the node. */
    public String address() {
        return nodeAddress == null ? listenHost() : nodeAddress;
    }
}
