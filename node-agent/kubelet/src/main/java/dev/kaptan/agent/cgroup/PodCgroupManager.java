package dev.kaptan.agent.cgroup;

import dev.kaptan.agent.container.CgroupResourceCalculator;
import dev.kaptan.agent.spec.PodAccessors;
import dev.kaptan.agent.spec.PodResources;
import dev.kaptan.client.resource.PodQos;
import dev.kaptan.helpers.resource.QosClass;
import dev.kaptan.runtime.Sandbox;
import dev.kaptan.runtime.SandboxSpec;
import dev.kaptan.runtime.cgroup.CgroupLimits;
import dev.kaptan.runtime.cgroup.CgroupName;
import dev.kaptan.runtime.cgroup.CgroupTree;
import dev.kaptan.runtime.kernel.CgroupStatsReader;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/** Keeps the cgroups of a node's Pods, as the kubelet's pod container manager does. */
public final class PodCgroupManager implements PodCgroups {
    private static final Logger LOG = LoggerFactory.getLogger(PodCgroupManager.class);

    /**
     * What was last written to a Pod's cgroup.
     *
     * @param resources those that were last fully in force; the limits are wider during a resize
     */
    private record Applied(QosClass qos, PodResources resources, CgroupLimits limits) {}

    private final NodeCgroupSettings settings;
    private final CgroupLayout layout;
    private final NodeCgroups node;
    private final CgroupStatsReader stats;
    private final Executor threads;
    private final Map<String, Applied> applied = new ConcurrentHashMap<>();
    private final Map<String, CompletableFuture<Void>> limiting = new ConcurrentHashMap<>();

    public PodCgroupManager(NodeCgroups node, CgroupStatsReader stats, Executor threads) {
        this.settings = node.settings();
        this.layout = settings.layout();
        this.node = node;
        this.stats = stats;
        this.threads = threads;
    }

    @Override
    public SandboxSpec create(Pod pod, SandboxSpec sandbox) {
        var uid = PodAccessors.uid(pod);
        applied.remove(uid);
        // The engine may have been restarted with another driver, which ends all sandboxes.
        var tree = sandbox.attempt() == 0 ? node.tree() : node.sync();
        if (tree == null) {
            return sandbox;
        }
        var name = layout.of(PodQos.of(pod), uid);
        try {
            return sandbox.withCgroupParent(tree.create(name), Map.of(PATH_LABEL, tree.path(name)));
        } catch (IOException e) {
            node.warn(e);
            return sandbox;
        }
    }

    @Override
    public void beginLimiting(Pod pod, Sandbox sandbox) {
        limiting.put(
                PodAccessors.uid(pod),
                CompletableFuture.runAsync(() -> enforce(pod, sandbox, false), threads));
    }

    @Override
    public void awaitLimits(String uid) {
        var pending = limiting.remove(uid);
        if (pending != null) {
            pending.exceptionally(reportedByTheNextSync -> null).join();
        }
    }

    @Override
    public Enforcement sync(Pod pod, @Nullable Sandbox sandbox, boolean resizing) {
        awaitLimits(PodAccessors.uid(pod));
        return enforce(pod, sandbox, resizing);
    }

    private Enforcement enforce(Pod pod, @Nullable Sandbox sandbox, boolean resizing) {
        if (sandbox == null ? !node.isReady() : !sandbox.labels().containsKey(PATH_LABEL)) {
            return Enforcement.NONE;
        }
        var desired = PodResources.of(pod);
        if (sandbox == null || !sandbox.running()) {
            return new Enforcement(desired, null);
        }
        var before = applied.get(PodAccessors.uid(pod));
        try {
            return new Enforcement(apply(pod, desired, before, resizing).resources(), null);
        } catch (IOException e) {
            return new Enforcement(before == null ? null : before.resources(), e.getMessage());
        }
    }

    private Applied apply(Pod pod, PodResources desired, @Nullable Applied before, boolean resizing)
            throws IOException {
        var uid = PodAccessors.uid(pod);
        var qos = PodQos.of(pod);
        var limits = CgroupResourceCalculator.of(desired, settings.podPids());
        var next =
                resizing && before != null
                        ? new Applied(qos, before.resources(), before.limits().widenedTo(limits))
                        : new Applied(qos, desired, limits);
        if (before == null || !before.limits().equals(next.limits())) {
            limit(layout.of(qos, uid), next.limits());
        }
        if (!next.equals(applied.put(uid, next)) && qos == QosClass.BURSTABLE) {
            threads.execute(this::weighBurstablePods);
        }
        return next;
    }

    /**
     * Rejects a memory limit below the current usage, for which the kernel would kill containers.
     */
    private void limit(CgroupName name, CgroupLimits limits) throws IOException {
        var tree = node.tree();
        if (tree == null) {
            throw new IOException("the node cannot manage cgroups");
        }
        var used = limits.memoryBytes() == 0 ? null : stats.unreclaimableMemory(tree.path(name));
        if (used != null && used > limits.memoryBytes()) {
            throw new IOException(
                    "cannot decrease memory limits: attempting to set pod memory limit (%d) below current usage (%d)"
                            .formatted(limits.memoryBytes(), used));
        }
        tree.limit(name, limits);
    }

    /** Gives the Burstable class the weight of its Pods together. */
    private void weighBurstablePods() {
        node.weighBurstable(() ->
                applied.values().stream()
                        .filter(each -> each.qos() == QosClass.BURSTABLE)
                        .mapToLong(each -> each.resources().requests().cpuMillis())
                        .sum());
    }

    @Override
    public void remove(String uid) {
        awaitLimits(uid);
        var before = applied.remove(uid);
        var tree = node.isReady() ? node.tree() : null;
        if (tree == null) {
            return;
        }
        for (var qos : QosClass.values()) {
            remove(tree, layout.of(qos, uid));
        }
        if (before != null && before.qos() == QosClass.BURSTABLE) {
            weighBurstablePods();
        }
    }

    private static void remove(CgroupTree tree, CgroupName name) {
        try {
            tree.remove(name);
        } catch (IOException e) {
            LOG.debug("Failed to remove the cgroup {}: {}", tree.path(name), e.toString());
        }
    }

    /**
     * Updates the limits of the node, and removes the cgroups that Pods have left behind.
     *
     * @param isActive whether a Pod runs or may still start, by UID
     */
    public void reconcile(Predicate<String> isActive) {
        var tree = node.sync();
        if (tree == null) {
            return;
        }
        weighBurstablePods();
        try {
            for (var qos : QosClass.values()) {
                tree.children(layout.of(qos)).stream()
                        .filter(child -> child.matches(CgroupLayout.POD + "[-\\w]+"))
                        .map(child -> child.substring(CgroupLayout.POD.length()))
                        .filter(isActive.negate())
                        .forEach(uid -> remove(tree, layout.of(qos, uid)));
            }
        } catch (IOException e) {
            LOG.debug("Failed to list the cgroups of Pods: {}", e.toString());
        }
    }

    /** Returns the bytes that the Pods together may still use, or null if they have no limit. */
    public @Nullable Long availableMemory() {
        var tree = node.isReady() ? node.tree() : null;
        var used = tree == null ? null : stats.unreclaimableMemory(tree.path(layout.allPods()));
        return used == null ? null : Math.max(0, settings.allPods().get().memoryBytes() - used);
    }
}
