package dev.kaptan.agent.node;

import dev.kaptan.agent.spec.KubeletRelease;
import dev.kaptan.agent.spec.QuantityFormatter;
import dev.kaptan.client.placement.DeclaredFeatures;
import dev.kaptan.helpers.KaptanVersion;
import dev.kaptan.runtime.Image;
import dev.kaptan.runtime.RuntimeFeature;
import dev.kaptan.runtime.RuntimeInfo;

import io.fabric8.kubernetes.api.model.ContainerImage;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAddress;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.NodeFeatures;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandler;
import io.fabric8.kubernetes.api.model.NodeRuntimeHandlerFeatures;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.NodeStatusBuilder;
import io.fabric8.kubernetes.api.model.NodeSystemInfo;
import io.fabric8.kubernetes.api.model.NodeSystemInfoBuilder;
import io.fabric8.kubernetes.api.model.Quantity;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** Builds this node's Node object. Has no side effects. */
final class NodeObjectFactory {
    /** The release that enabled NodeDeclaredFeatures by default. */
    private static final int FIRST_WITH_DECLARED_FEATURES = 36;

    private static final int FIRST_WITH_USER_NAMESPACE_FIELD = 37;

    /** The number of images in the Node status. Like upstream, only the largest are reported. */
    private static final int MAX_IMAGES = 50;

    /**
     * The annotation that tells an API server on the same host the agent's loopback address. Set
     * only if that differs from the node's address.
     */
    private static final String AGENT_ADDRESS = "kaptan.dev/agent-address";

    private final NodeSettings settings;
    private final IntSupplier serverMinor;
    private final boolean inUserNamespace;

    /**
     * @param serverMinor the API server's minor version, which the node reports too, because a
     *     kubelet must not be newer
     */
    NodeObjectFactory(NodeSettings settings, IntSupplier serverMinor, boolean inUserNamespace) {
        this.inUserNamespace = inUserNamespace;
        this.serverMinor = serverMinor;
        this.settings = settings;
    }

    Node initialNode(ObservedNode observed, Instant now) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(settings.name())
                .withLabels(labels(observed))
                .withAnnotations(annotations(Map.of()))
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withStatus(status(observed, List.of(), now))
                .build();
    }

    /** Returns the given annotations with {@link #AGENT_ADDRESS} set or removed as needed. */
    Map<String, String> annotations(Map<String, String> others) {
        var all = new HashMap<>(others);
        var agent = settings.agentAddress();
        if (agent.startsWith("127.") && !agent.equals(settings.addresses().getFirst())) {
            all.put(AGENT_ADDRESS, agent);
        } else {
            all.remove(AGENT_ADDRESS);
        }
        return all;
    }

    Map<String, String> labels(ObservedNode observed) {
        var labels = new LinkedHashMap<>(settings.labels());
        var runtime = observed.runtime();
        var os = runtime == null ? "linux" : runtime.operatingSystem();
        var arch = runtime == null ? "amd64" : runtime.architecture();
        labels.put("kubernetes.io/hostname", settings.name());
        labels.put("kubernetes.io/os", os);
        labels.put("kubernetes.io/arch", arch);
        labels.put("beta.kubernetes.io/os", os);
        labels.put("beta.kubernetes.io/arch", arch);
        return labels;
    }

    NodeStatus status(ObservedNode observed, List<NodeCondition> before, Instant now) {
        long hugePages = observed.hugePages().values().stream().mapToLong(Long::longValue).sum();
        return new NodeStatusBuilder()
                .withAddresses(
                        settings.addresses().stream()
                                .map(ip -> new NodeAddress(ip, "InternalIP"))
                                .toList())
                .addToAddresses(new NodeAddress(settings.name(), "Hostname"))
                .withCapacity(resources(observed, 1, memory(observed)))
                .withAllocatable(
                        resources(
                                observed,
                                settings.nodesOnEngine(),
                                settings.reservation()
                                        .allocatableMemory(
                                                memory(observed),
                                                hugePages,
                                                settings.nodesOnEngine())))
                .withConditions(NodeConditionGenerator.of(observed, before, now))
                .withNewDaemonEndpoints()
                .withNewKubeletEndpoint(settings.kubeletPort())
                .endDaemonEndpoints()
                .withNodeInfo(info(observed))
                .withImages(images(observed.images()))
                .withRuntimeHandlers(handlers(observed))
                .withFeatures(features(observed.runtime()))
                .withDeclaredFeatures(
                        serverMinor.getAsInt() >= FIRST_WITH_DECLARED_FEATURES
                                ? List.of(DeclaredFeatures.RESTART_ALL_CONTAINERS)
                                : List.of())
                .build();
    }

    /**
     * Returns this node's resources: the host's, divided evenly among the nodes that share it. Each
     * offers all cores, as in kind.
     *
     * @param memory this node's bytes of memory
     */
    private Map<String, Quantity> resources(ObservedNode observed, int nodeCount, long memory) {
        var resources = new LinkedHashMap<String, Quantity>();
        var runtime = observed.runtime();
        resources.put("cpu", quantity(runtime == null ? 0 : runtime.cpus(), ""));
        resources.put("ephemeral-storage", quantity(observed.diskBytes() / nodeCount / 1024, "Ki"));
        observed.hugePages()
                .forEach((name, bytes) -> resources.put(name, pages(name, bytes, nodeCount)));

        resources.put("memory", quantity(memory / 1024, "Ki"));
        resources.put("pods", quantity(settings.maxPods(), ""));
        return resources;
    }

    private static long memory(ObservedNode observed) {
        return observed.runtime() == null ? 0 : observed.runtime().memoryBytes();
    }

    /** Returns this node's share of a huge page resource, rounded down to whole pages. */
    private static Quantity pages(String name, long bytes, int nodeCount) {
        var size = Quantity.parse(name.substring(name.indexOf('-') + 1));
        long page = Quantity.getAmountInBytes(size).longValue();
        return Quantity.parse(QuantityFormatter.binary(bytes / page / nodeCount * page));
    }

    private static Quantity quantity(long amount, String unit) {
        return new Quantity(Long.toString(amount), unit);
    }

    private NodeSystemInfo info(ObservedNode observed) {
        var info =
                new NodeSystemInfoBuilder()
                        .withMachineID(observed.hostId())
                        .withSystemUUID(observed.hostId())
                        .withBootID(observed.bootId())
                        .withKubeletVersion(
                                KaptanVersion.CURRENT.gitVersion(
                                        Math.min(
                                                serverMinor.getAsInt(),
                                                KubeletRelease.LATEST_MINOR)))
                        .withKubeProxyVersion("");
        if (serverMinor.getAsInt() >= FIRST_WITH_USER_NAMESPACE_FIELD) {
            info.withRunningInUserNamespace(inUserNamespace);
        }
        RuntimeInfo runtime = observed.runtime();
        return runtime == null
                ? info.withArchitecture("")
                        .withContainerRuntimeVersion("unknown://Unknown")
                        .withKernelVersion("")
                        .withOperatingSystem("linux")
                        .withOsImage("")
                        .build()
                : info.withArchitecture(runtime.architecture())
                        .withContainerRuntimeVersion(runtime.name() + "://" + runtime.version())
                        .withKernelVersion(runtime.kernelVersion())
                        .withOperatingSystem(runtime.operatingSystem())
                        .withOsImage(runtime.osImage())
                        .build();
    }

    private static @Nullable NodeFeatures features(@Nullable RuntimeInfo runtime) {
        return runtime != null
                        && runtime.features().contains(RuntimeFeature.SUPPLEMENTAL_GROUPS_POLICY)
                ? new NodeFeatures(true)
                : null;
    }

    private static List<NodeRuntimeHandler> handlers(ObservedNode observed) {
        return observed.runtime() == null
                ? List.of()
                : observed.runtime().handlers().stream()
                        .map(found ->
                                new NodeRuntimeHandler(
                                        new NodeRuntimeHandlerFeatures(
                                                found.recursiveReadOnlyMounts(),
                                                found.userNamespaces()),
                                        found.name()))
                        .toList();
    }

    private static List<ContainerImage> images(List<Image> images) {
        return images.stream()
                .filter(image -> !image.tags().isEmpty() || !image.digests().isEmpty())
                .sorted(Comparator.comparingLong(Image::sizeBytes).reversed())
                .limit(MAX_IMAGES)
                .map(NodeObjectFactory::image)
                .toList();
    }

    private static ContainerImage image(Image image) {
        var names = new ArrayList<>(image.digests());
        names.addAll(image.tags());
        return new ContainerImage(names, image.sizeBytes());
    }
}
