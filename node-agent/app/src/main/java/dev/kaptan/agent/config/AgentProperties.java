package dev.kaptan.agent.config;

import dev.kaptan.agent.container.SysctlAllowlist;
import dev.kaptan.helpers.NodeMount;
import dev.kaptan.helpers.UserException;
import dev.kaptan.runtime.LogRotation;
import dev.kaptan.runtime.docker.DockerSettings;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Settings of the node agent.
 *
 * @param nodeName name that the node registers with; a lower-case DNS name
 * @param nodeAddress address at which Pods and other clients reach the node; defaults to the
 *     address of {@code listen}. A dual-stack node has one of each IP family, with a comma between
 *     them
 * @param dataDir directory for Pod volumes and files; must be visible to the container engine at
 *     the same path
 * @param dockerHost Docker endpoint: {@code unix:///path} or {@code tcp://host:port}
 * @param containerRuntimeEndpoint {@code unix:///path} of a CRI runtime with a CNI network, such as
 *     containerd or CRI-O; overrides {@code dockerHost}
 * @param engineDir directory of the embedded container engine; overrides {@code dockerHost} and
 *     {@code containerRuntimeEndpoint}
 * @param simulated whether containers are simulated: Pods become ready, but nothing is executed;
 *     overrides all engine settings
 * @param listen host and port of the kubelet API
 * @param allowedClients common names of the client certificates that may use the API without a
 *     check by RBAC
 * @param network name of the bridge shared by the Pods of all nodes on this engine
 * @param clusterCidr Pod CIDR of the cluster, used as the bridge's subnet; or one of each IP
 *     family, with a comma between them
 * @param builtInCni false to leave the Pod network of the embedded engine, and NetworkPolicies, to
 *     an add-on
 * @param nodeLabels labels in addition to the well-known ones
 * @param mounts paths of the host that hostPath and local volumes find under another one, each
 *     {@code HOST_PATH:NODE_PATH[:ro]}
 * @param maxPods maximum number of Pods on the node
 * @param nodesOnEngine number of nodes that share the engine; the host's memory and disk are
 *     divided evenly among them
 * @param containerLogMaxSize size at which a container log is rotated, in Docker's notation, such
 *     as {@code 10m}
 * @param containerLogMaxFiles number of log files kept per container
 * @param clusterDns addresses of the cluster DNS servers; Pods use the node's servers if absent
 * @param clusterDomain DNS domain of Services
 * @param hostPortAddress listen address for host ports without a hostIP, distinct for each node on
 *     one host; defaults to all addresses of the host
 * @param staticPodPath directory with static Pod manifests; defaults to {@code manifests} in {@code
 *     dataDir}
 * @param allowedUnsafeSysctls sysctls that Pods may set in addition to the safe ones, such as
 *     {@code net.core.somaxconn} or {@code kernel.msg*}; same as the kubelet option
 * @param seccompDefault whether containers without a seccomp profile get {@code RuntimeDefault}
 *     instead of {@code Unconfined}; same as the kubelet option, which is off by default
 * @param pullRecordsDir directory that records which credentials pulled each image; agents that
 *     share an engine must share it. Defaults to {@code image-pulls} in {@code dataDir}
 * @param toolsDir directory where {@code kaptan up} unpacks {@code nft} and other programs that the
 *     host lacks
 * @param imageSource Docker endpoint whose images are copied into the embedded engine when a Pod
 *     needs them; requires {@code engineDir}
 * @param registryLogins files in the format of Docker's {@code config.json}, with which any Pod may
 *     pull
 * @param reservedMemory memory that the Pods of a host leave to Kaptan, the engine and the system,
 *     such as {@code 2GB}; defaults to 1 GiB, or a quarter of the host's memory if that is less
 * @param podPidsLimit maximum number of processes and threads in a Pod; 0 for no limit
 * @param syncFrequency how often each Pod is synced although nothing has changed, which also renews
 *     the tokens in its volumes; 0 for never, to test that no change waits for it
 */
@ConfigurationProperties("kaptan.agent")
public record AgentProperties(
        String nodeName,
        @Nullable String nodeAddress,
        @DefaultValue("/var/lib/kaptan/agent") Path dataDir,
        @DefaultValue(DockerSettings.DEFAULT_HOST) String dockerHost,
        @Nullable String containerRuntimeEndpoint,
        @Nullable Path engineDir,
        @DefaultValue("false") boolean simulated,
        @DefaultValue("127.0.0.1:10250") String listen,
        Tls tls,
        @DefaultValue("kube-apiserver-kubelet-client") List<String> allowedClients,
        @DefaultValue("kaptan") String network,
        @DefaultValue("10.244.0.0/16") String clusterCidr,
        @DefaultValue("true") boolean builtInCni,
        @DefaultValue Map<String, String> nodeLabels,
        @DefaultValue List<String> mounts,
        @DefaultValue("110") int maxPods,
        @DefaultValue("1") int nodesOnEngine,
        @DefaultValue("10m") String containerLogMaxSize,
        @DefaultValue("5") int containerLogMaxFiles,
        @DefaultValue List<String> clusterDns,
        @DefaultValue("cluster.local") String clusterDomain,
        @Nullable String hostPortAddress,
        @Nullable Path staticPodPath,
        @DefaultValue List<String> allowedUnsafeSysctls,
        @DefaultValue("true") boolean seccompDefault,
        @Nullable Path pullRecordsDir,
        @Nullable Path toolsDir,
        @Nullable String imageSource,
        @DefaultValue List<Path> registryLogins,
        @Nullable DataSize reservedMemory,
        @DefaultValue("4096") long podPidsLimit,
        @DefaultValue("1m") Duration syncFrequency) {

    private static final String UNIX = "unix://";

    private static final String DNS_NAME = "[a-z0-9]([-a-z0-9.]*[a-z0-9])?";

    /**
     * The TLS files of the kubelet API. They are required: without client authentication, any user
     * on the host could run commands in every container.
     *
     * @param certificate the serving certificate
     * @param key the private key of that certificate
     * @param clientCa the CA that signs client certificates
     */
    public record Tls(Path certificate, Path key, Path clientCa) {
        @SuppressWarnings("ConstantValue") // the binder passes null for absent properties
        public Tls {
            require("tls.certificate", certificate != null, "a PEM file");
            require("tls.key", key != null, "a PEM file (PKCS#8)");
            require("tls.client-ca", clientCa != null, "a PEM file with the CA of the clients");
        }
    }

    @SuppressWarnings("ConstantValue") // the binder passes null for absent properties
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
        require(
                "engine-dir",
                imageSource == null || engineDir != null,
                "the engine that gets the images of image-source");
        require(
                "reserved-memory",
                reservedMemory == null || !reservedMemory.isNegative(),
                "a size, such as 2GB");

        require("pod-pids-limit", podPidsLimit >= 0, "a positive number, or 0 for no limit");
        require("sync-frequency", !syncFrequency.isNegative(), "a duration, such as 1m");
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
        mounts = List.copyOf(mounts);
        registryLogins = List.copyOf(registryLogins);
        clusterDns = List.copyOf(clusterDns);
        allowedUnsafeSysctls = List.copyOf(allowedUnsafeSysctls);
        require(
                "allowed-unsafe-sysctls",
                allowedUnsafeSysctls.stream().allMatch(SysctlAllowlist::isNamespaced),
                "namespaced sysctls: kernel.shm*, kernel.msg*, kernel.sem, fs.mqueue.* and net.*");
    }

    private static void require(String property, boolean met, String what) {
        if (!met) {
            throw new UserException("set kaptan.agent.%s to %s".formatted(property, what));
        }
    }

    /** Returns the socket of the CRI runtime, or null if none is configured. */
    public @Nullable Path criSocket() {
        return containerRuntimeEndpoint == null
                ? null
                : Path.of(containerRuntimeEndpoint.substring(UNIX.length()));
    }

    public List<NodeMount> nodeMounts() {
        return mounts.stream().map(each -> NodeMount.parse(each, dataDir)).toList();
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

    /** Returns the address at which clients reach the node. */
    public String address() {
        return addresses().getFirst();
    }

    /** Returns the node's address in each IP family, the primary one first. */
    public List<String> addresses() {
        return nodeAddress == null ? List.of(listenHost()) : List.of(nodeAddress.split(","));
    }
}
