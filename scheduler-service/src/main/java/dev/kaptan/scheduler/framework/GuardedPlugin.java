package dev.kaptan.scheduler.framework;

import dev.kaptan.client.cache.CopyingLister;
import dev.kaptan.plugin.cache.Lister;
import dev.kaptan.plugin.scheduler.BindPlugin;
import dev.kaptan.plugin.scheduler.ClusterEvent;
import dev.kaptan.plugin.scheduler.FilterPlugin;
import dev.kaptan.plugin.scheduler.FilterResult;
import dev.kaptan.plugin.scheduler.Handle;
import dev.kaptan.plugin.scheduler.NodeInfo;
import dev.kaptan.plugin.scheduler.NodePredicate;
import dev.kaptan.plugin.scheduler.PermitPlugin;
import dev.kaptan.plugin.scheduler.PermitResult;
import dev.kaptan.plugin.scheduler.PodInfo;
import dev.kaptan.plugin.scheduler.ReservePlugin;
import dev.kaptan.plugin.scheduler.SchedulerPlugin;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.plugin.scheduler.Snapshot;
import dev.kaptan.plugin.scheduler.WaitingPod;
import dev.kaptan.service.concurrent.BlockingIoThreads;
import dev.kaptan.service.concurrent.PluginGuard;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An added plugin whose calls run under a {@link PluginGuard}. Call only the extension points that
 * it {@linkplain #is implements}.
 */
public final class GuardedPlugin
        implements FilterPlugin, ScorePlugin, ReservePlugin, PermitPlugin, BindPlugin {

    private static final Duration INITIALIZE_TIMEOUT = Duration.ofMinutes(1);

    private final SchedulerPlugin plugin;
    private final String name;
    private final PluginGuard guard;
    private final Set<ClusterEvent> requeueOn;
    private final boolean dependsOnPods;
    private final Set<WaitingPod> waiting = ConcurrentHashMap.newKeySet();

    /**
     * Initializes the plugin.
     *
     * @throws PluginGuard.PluginException if that fails
     */
    public GuardedPlugin(
            SchedulerPlugin plugin, KubernetesClient client, Lister<Pod> pods, Lister<Node> nodes) {
        this.plugin = plugin;
        this.name = plugin.name();
        this.guard = new PluginGuard(name, plugin.timeout());
        new PluginGuard(name, INITIALIZE_TIMEOUT)
                .run(
                        "",
                        () ->
                                plugin.initialize(
                                        new PluginHandle(
                                                client,
                                                new CopyingLister<>(pods),
                                                new CopyingLister<>(nodes),
                                                waiting)));
        this.requeueOn =
                plugin instanceof FilterPlugin filter ? Set.copyOf(filter.requeueOn()) : Set.of();
        this.dependsOnPods = plugin instanceof FilterPlugin filter && filter.dependsOnPods();
    }

    private record PluginHandle(
            KubernetesClient client, Lister<Pod> pods, Lister<Node> nodes, Set<WaitingPod> waiting)
            implements Handle {
        @Override
        public List<WaitingPod> waitingPods() {
            return List.copyOf(waiting);
        }
    }

    public boolean is(Class<? extends SchedulerPlugin> extensionPoint) {
        return extensionPoint.isInstance(plugin);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean dependsOnPods() {
        return dependsOnPods;
    }

    @Override
    public Set<ClusterEvent> requeueOn() {
        return requeueOn;
    }

    @Override
    public @Nullable NodePredicate preFilter(PodInfo pod, Snapshot snapshot) {
        var predicate =
                guard.call(
                                pod.uid(),
                                () ->
                                        Optional.ofNullable(
                                                ((FilterPlugin) plugin).preFilter(pod, snapshot)))
                        .orElse(null);
        return predicate == null || predicate instanceof NodePredicate.RejectAll
                ? predicate
                : new GuardedPredicate(pod.uid(), predicate, snapshot);
    }

    /**
     * Filters all Nodes in one guarded call once a second Node is requested, because a change of
     * threads costs more than most filters. Preemption requests only one Node of each snapshot.
     */
    private final class GuardedPredicate implements NodePredicate {
        private final String podUid;
        private final NodePredicate predicate;
        private final Snapshot snapshot;
        private Map<NodeInfo, FilterResult> results = Map.of();
        private int calls;

        GuardedPredicate(String podUid, NodePredicate predicate, Snapshot snapshot) {
            this.podUid = podUid;
            this.predicate = predicate;
            this.snapshot = snapshot;
        }

        @Override
        public FilterResult filter(NodeInfo node) {
            if (++calls == 2) {
                results = guard.call(podUid, this::filterAll);
            }
            var known = results.get(node);
            return known == null ? guard.call(podUid, () -> predicate.filter(node)) : known;
        }

        private Map<NodeInfo, FilterResult> filterAll() {
            var all = new IdentityHashMap<NodeInfo, FilterResult>(snapshot.nodes().size());
            snapshot.nodes().forEach(node -> all.put(node, predicate.filter(node)));
            return all;
        }
    }

    @Override
    public int weight() {
        return ((ScorePlugin) plugin).weight();
    }

    @Override
    public long[] score(PodInfo pod, List<? extends NodeInfo> nodes, Snapshot snapshot) {
        var scorer = (ScorePlugin) plugin;
        var unmodifiable = List.copyOf(nodes);
        return guard.call(
                pod.uid(),
                () ->
                        scorer.appliesTo(pod, snapshot)
                                ? requireValid(
                                        scorer.score(pod, unmodifiable, snapshot),
                                        unmodifiable.size())
                                : new long[unmodifiable.size()]);
    }

    private static long[] requireValid(long[] scores, int nodes) {
        if (scores.length != nodes
                || Arrays.stream(scores).anyMatch(score -> score < 0 || score > MAX_SCORE)) {
            throw new IllegalStateException("each node needs one score from 0 to " + MAX_SCORE);
        }
        return scores;
    }

    @Override
    public @Nullable Reservation reserve(PodInfo pod, String nodeName) {
        var result = new CompletableFuture<Optional<Reservation>>();
        try {
            guard.run(
                    pod.uid(),
                    () ->
                            result.complete(
                                    Optional.ofNullable(
                                                    ((ReservePlugin) plugin).reserve(pod, nodeName))
                                            .map(reservation ->
                                                    new GuardedReservation(
                                                            pod.uid(), reservation, guard))));
            return result.join().orElse(null);
        } catch (PluginGuard.PluginException failure) {
            // A call that timed out may still reserve something.
            var unused =
                    result.thenAcceptAsync(
                            late -> late.ifPresent(Reservation::unreserve),
                            task -> BlockingIoThreads.builder().start(task));
            throw failure;
        }
    }

    private record GuardedReservation(String podUid, Reservation reservation, PluginGuard guard)
            implements Reservation {
        @Override
        public void preBind() {
            guard.run(podUid, reservation::preBind);
        }

        @Override
        public void unreserve() {
            guard.run(podUid, reservation::unreserve);
        }
    }

    @Override
    public PermitResult permit(PodInfo pod, String nodeName) {
        return guard.call(pod.uid(), () -> ((PermitPlugin) plugin).permit(pod, nodeName));
    }

    /** Lists the Pod among the plugin's waiting Pods until there is a decision. */
    public PendingPermit startWaiting(PodInfo pod, String nodeName, Duration timeout) {
        var permit = PendingPermit.start(name, pod, nodeName, timeout);
        waiting.add(permit);
        var unused = permit.decision().thenRun(() -> waiting.remove(permit));
        return permit;
    }

    @Override
    public boolean bind(PodInfo pod, String nodeName) {
        return guard.call(pod.uid(), () -> ((BindPlugin) plugin).bind(pod, nodeName));
    }
}
