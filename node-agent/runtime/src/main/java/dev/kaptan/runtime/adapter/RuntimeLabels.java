package dev.kaptan.runtime.adapter;

import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.PodIdentity;
import dev.kaptan.runtime.SandboxSpec;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The labels that identify a node's sandboxes and containers. Uses the kubelet's label keys where
 * possible.
 */
public final class RuntimeLabels {

    public static final String NODE = "dev.kaptan.node";

    /**
     * Dockershim's label that distinguishes sandboxes from containers in engines that list both
     * together.
     */
    public static final String TYPE = "io.kubernetes.docker.type";

    /** The label that stores a sandbox's IP address if Kaptan, not the engine, assigned it. */
    public static final String ADDRESS = "dev.kaptan.address";

    /** The label that stores an image's repository digest if the engine reports only its ID. */
    public static final String IMAGE_DIGEST = "dev.kaptan.image-digest";

    public static final String POD_UID = "io.kubernetes.pod.uid";

    /** The Pod's termination grace period in seconds, which the agent adds to a container. */
    public static final String GRACE_SECONDS = "io.kubernetes.pod.terminationGracePeriod";

    private static final String POD_NAMESPACE = "io.kubernetes.pod.namespace";
    private static final String POD_NAME = "io.kubernetes.pod.name";

    private static final String CONTAINER_NAME = "io.kubernetes.container.name";
    private static final String SANDBOX_ID = "io.kubernetes.sandbox.id";
    private static final String ATTEMPT = "dev.kaptan.attempt";
    private static final String PID_MODE = "dev.kaptan.pid-mode";
    private static final String IMAGE = "dev.kaptan.image";
    private static final String RUNTIME = "dev.kaptan.runtime-handler";

    private static final Set<String> RESERVED_KEYS =
            Set.of(
                    NODE,
                    TYPE,
                    POD_NAMESPACE,
                    POD_NAME,
                    POD_UID,
                    CONTAINER_NAME,
                    SANDBOX_ID,
                    ATTEMPT,
                    ADDRESS,
                    PID_MODE,
                    IMAGE,
                    IMAGE_DIGEST,
                    RUNTIME);

    /** The process namespace that the containers of a sandbox share. */
    public enum PidMode {
        CONTAINER,
        POD,
        HOST
    }

    private final Map<String, String> labels;

    public RuntimeLabels(Map<String, String> labels) {
        this.labels = labels;
    }

    /** Returns the labels of a sandbox as a new, mutable map. */
    public static Map<String, String> of(String node, SandboxSpec spec) {
        var labels = identity(node, spec.pod(), spec.attempt(), spec.labels());
        labels.put(CONTAINER_NAME, "POD");
        labels.put(PID_MODE, pidMode(spec).name());
        if (spec.runtimeHandler() != null) {
            labels.put(RUNTIME, spec.runtimeHandler());
        }
        return labels;
    }

    /** Returns the labels of a container. */
    public static Map<String, String> of(String node, String sandboxId, ContainerSpec spec) {
        var labels = identity(node, spec.pod(), spec.attempt(), spec.labels());
        labels.put(CONTAINER_NAME, spec.name());
        labels.put(SANDBOX_ID, sandboxId);
        labels.put(IMAGE, spec.imageReference());
        return labels;
    }

    private static Map<String, String> identity(
            String node, PodIdentity pod, int attempt, Map<String, String> others) {
        var labels = new HashMap<>(others);
        labels.put(NODE, node);
        labels.put(POD_NAMESPACE, pod.namespace());
        labels.put(POD_NAME, pod.name());
        labels.put(POD_UID, pod.uid());
        labels.put(ATTEMPT, Integer.toString(attempt));
        return labels;
    }

    private static PidMode pidMode(SandboxSpec spec) {
        if (spec.hostPid()) {
            return PidMode.HOST;
        }
        return spec.shareProcessNamespace() ? PidMode.POD : PidMode.CONTAINER;
    }

    public PodIdentity pod() {
        return new PodIdentity(get(POD_NAMESPACE), get(POD_NAME), get(POD_UID));
    }

    public String containerName() {
        return get(CONTAINER_NAME);
    }

    public String sandboxId() {
        return get(SANDBOX_ID);
    }

    public int attempt() {
        return Integer.parseInt(get(ATTEMPT));
    }

    public String image() {
        return get(IMAGE);
    }

    public @Nullable String imageDigest() {
        return labels.get(IMAGE_DIGEST);
    }

    public @Nullable String address() {
        return labels.get(ADDRESS);
    }

    public PidMode pidMode() {
        return PidMode.valueOf(get(PID_MODE));
    }

    /** Returns the sandbox's runtime handler, or null for the engine's default. */
    public @Nullable String runtimeHandler() {
        return labels.get(RUNTIME);
    }

    /** Returns the labels from the spec, without the reserved ones that this class adds. */
    public Map<String, String> userLabels() {
        var others = new HashMap<>(labels);
        others.keySet().removeAll(RESERVED_KEYS);
        return others;
    }

    private String get(String key) {
        String value = labels.get(key);
        if (value == null) {
            throw new IllegalStateException("a container of this node lacks the label " + key);
        }
        return value;
    }
}
