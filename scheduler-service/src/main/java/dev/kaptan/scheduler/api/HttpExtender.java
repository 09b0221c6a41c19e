package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.Store;
import dev.kaptan.plugin.scheduler.ScorePlugin;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.framework.Extender;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.model.CachedNode;
import dev.kaptan.scheduler.model.CachedPod;
import dev.kaptan.scheduler.model.PodId;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Calls an extender over HTTP with upstream's {@code extender/v1} protocol. */
public final class HttpExtender implements Extender {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExtender.class);

    /** The factor that scales extender scores (0 to 10) to plugin scores. */
    private static final long SCORE_SCALE = ScorePlugin.MAX_SCORE / 10;

    private final ExtenderSettings settings;
    private final ExtenderClient client;
    private final Store<Pod> pods;
    private final Store<Node> nodes;

    public HttpExtender(
            ExtenderSettings settings, ExtenderClient client, Store<Pod> pods, Store<Node> nodes) {
        this.settings = settings;
        this.client = client;
        this.pods = pods;
        this.nodes = nodes;
    }

    @Override
    public boolean isInterested(CachedPod pod) {
        var managed = settings.managedResources();
        return managed.isEmpty()
                || pod.demand().requests().extended().keySet().stream().anyMatch(managed::contains);
    }

    @Override
    public Map<String, String> filter(CachedPod pod, List<CachedNode> feasible) {
        if (settings.filterVerb().isEmpty()) {
            return Map.of();
        }
        try {
            var response = client.send(settings.filterVerb(), extenderArgs(pod, feasible));
            var error = response.text("Error");
            if (!error.isEmpty()) {
                throw new ExtenderException(error);
            }
            return filter(response, feasible);
        } catch (ExtenderException failure) {
            if (!settings.ignorable()) {
                throw failure;
            }
            LOG.warn("{} is scheduled without an extender: {}", pod.id(), failure.getMessage());
            return Map.of();
        }
    }

    /** Returns the rejected Nodes with their reasons, including Nodes that the response omits. */
    private Map<String, String> filter(ExtenderResponse response, List<CachedNode> feasible) {
        var kept = response.keptNodes();
        var reasons = new HashMap<String, String>();
        reasons.putAll(response.stringMap("FailedNodes"));
        reasons.putAll(response.stringMap("FailedAndUnresolvableNodes"));
        var rejections = new HashMap<String, String>();
        for (CachedNode node : feasible) {
            if (!kept.contains(node.name())) {
                rejections.put(
                        node.name(),
                        reasons.getOrDefault(
                                node.name(),
                                "node(s) didn't pass the extender " + settings.urlPrefix()));
            }
        }
        return rejections;
    }

    /**
     * Returns the extender's weighted scores, or null if it does not score or the call fails (as
     * upstream).
     */
    @Override
    public long @Nullable [] prioritize(CachedPod pod, List<CachedNode> feasible) {
        if (settings.prioritizeVerb().isEmpty()) {
            return null;
        }
        try {
            var scores =
                    client.send(settings.prioritizeVerb(), extenderArgs(pod, feasible)).scores();
            return feasible.stream()
                    .mapToLong(node -> scores.getOrDefault(node.name(), 0L))
                    .map(score -> score * settings.weight() * SCORE_SCALE)
                    .toArray();
        } catch (ExtenderException failure) {
            LOG.warn(
                    "an extender failed to score Nodes for {}: {}", pod.id(), failure.getMessage());
            return null;
        }
    }

    @Override
    public List<Candidate> processPreemption(
            CachedPod pod, List<Candidate> candidates, Map<String, CachedNode> byName) {
        if (settings.preemptVerb().isEmpty()) {
            return candidates;
        }
        try {
            var desired =
                    client.send(settings.preemptVerb(), preemptionArgs(pod, candidates)).victims();
            var accepted = new ArrayList<Candidate>();
            for (Candidate candidate : candidates) {
                var victims = desired.get(candidate.nodeName());
                var node = byName.get(candidate.nodeName());
                if (victims != null && node != null) {
                    accepted.add(eviction(node, victims));
                }
            }
            return accepted;
        } catch (ExtenderException failure) {
            if (!settings.ignorable()) {
                throw failure;
            }
            LOG.warn("{} preempts without an extender: {}", pod.id(), failure.getMessage());
            return candidates;
        }
    }

    /**
     * Builds a preemption candidate from the victims that the extender chose, which must be Pods on
     * the Node.
     */
    private Candidate eviction(CachedNode node, ExtenderResponse.Victims desired) {
        var victims =
                node.pods().stream().filter(pod -> desired.uids().contains(pod.uid())).toList();
        if (victims.isEmpty() || victims.size() < desired.uids().size()) {
            throw new ExtenderException(
                    "the extender %s must name Pods of node %s as victims, but names %s"
                            .formatted(settings.urlPrefix(), node.name(), desired.uids()));
        }
        return new Candidate(node.name(), victims, desired.pdbViolations());
    }

    private Map<String, Object> preemptionArgs(CachedPod pod, List<Candidate> candidates) {
        var byNode = new HashMap<String, Object>();
        for (Candidate each : candidates) {
            var victims =
                    each.victims().stream().map(this::victim).filter(Objects::nonNull).toList();
            byNode.put(
                    each.nodeName(),
                    Map.of("Pods", victims, "NumPDBViolations", each.pdbViolations()));
        }
        var args = podArgs(pod);
        args.put(
                settings.nodeCacheCapable() ? "NodeNameToMetaVictims" : "NodeNameToVictims",
                byNode);
        return args;
    }

    private @Nullable Object victim(CachedPod pod) {
        return settings.nodeCacheCapable()
                ? Map.of("UID", pod.uid())
                : pods.get(pod.id().namespace(), pod.id().name());
    }

    private Map<String, Object> podArgs(CachedPod pod) {
        var args = new HashMap<String, Object>();
        Pod requested = pods.get(pod.id().namespace(), pod.id().name());
        if (requested == null) {
            throw new ExtenderException("the Pod no longer exists");
        }
        args.put("Pod", requested);
        return args;
    }

    private Map<String, Object> extenderArgs(CachedPod pod, List<CachedNode> feasible) {
        var args = podArgs(pod);
        if (settings.nodeCacheCapable()) {
            args.put("NodeNames", feasible.stream().map(CachedNode::name).toList());
        } else {
            var items =
                    feasible.stream()
                            .map(node -> nodes.get(null, node.name()))
                            .filter(node -> node != null)
                            .toList();
            args.put("Nodes", Map.of("metadata", Map.of(), "items", items));
        }
        return args;
    }

    boolean isBinder() {
        return !settings.bindVerb().isEmpty();
    }

    /**
     * Delegates a binding to the extender. Returns false if an ignorable extender fails, so that
     * another binder can try.
     *
     * @throws ExtenderException if binding fails
     */
    boolean bind(PodId pod, String nodeName) {
        var args =
                Map.<String, Object>of(
                        "PodName", pod.name(),
                        "PodNamespace", pod.namespace(),
                        "PodUID", pod.uid(),
                        "Node", nodeName);
        try {
            var error = client.send(settings.bindVerb(), args).text("Error");
            if (error.isEmpty()) {
                return true;
            }
            throw new ExtenderException(error);
        } catch (ExtenderException failure) {
            if (!settings.ignorable()) {
                throw failure;
            }
            return false;
        }
    }
}
