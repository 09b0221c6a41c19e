package dev.kaptan.scheduler.api;

import dev.kaptan.client.cache.Store;
import dev.kaptan.scheduler.config.ExtenderSettings;
import dev.kaptan.scheduler.framework.Extender;
import dev.kaptan.scheduler.framework.Preemption.Outcome.Candidate;
import dev.kaptan.scheduler.framework.ScorePlugin;
import dev.kaptan.scheduler.model.NodeInfo;
import dev.kaptan.scheduler.model.PodId;
import dev.kaptan.scheduler.model.PodInfo;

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

/** Asks an extender over HTTP, in upstream's messages ({@code extender/v1}). */
public final class HttpExtender implements Extender {
    private static final Logger LOG = LoggerFactory.getLogger(HttpExtender.class);

    /** Extenders rate from 0 to 10. */
    private static final long POINT = ScorePlugin.BEST / 10;

    private final ExtenderSettings settings;
    private final ExtenderClient calls;
    private final Store<Pod> pods;
    private final Store<Node> nodes;

    public HttpExtender(
            ExtenderSettings settings, ExtenderClient calls, Store<Pod> pods, Store<Node> nodes) {
        this.settings = settings;
        this.calls = calls;
        this.pods = pods;
        this.nodes = nodes;
    }

    @Override
    public boolean concerns(PodInfo pod) {
        var managed = settings.managedResources();
        return managed.isEmpty()
                || pod.demand().requests().extended().keySet().stream().anyMatch(managed::contains);
    }

    @Override
    public Map<String, String> refusals(PodInfo pod, List<NodeInfo> feasible) {
        if (settings.filterVerb().isEmpty()) {
            return Map.of();
        }
        try {
            var answer = calls.ask(settings.filterVerb(), question(pod, feasible));
            var error = answer.text("Error");
            if (!error.isEmpty()) {
                throw new ExtenderException(error);
            }
            return refusals(answer, feasible);
        } catch (ExtenderException failure) {
            if (!settings.ignorable()) {
                throw failure;
            }
            LOG.warn("{} is scheduled without an extender: {}", pod.name(), failure.getMessage());
            return Map.of();
        }
    }

    /** A Node that is in none of the answer's lists is refused as well. */
    private Map<String, String> refusals(ExtenderResponse answer, List<NodeInfo> feasible) {
        var kept = answer.keptNodes();
        var reasons = new HashMap<String, String>();
        reasons.putAll(answer.texts("FailedNodes"));
        reasons.putAll(answer.texts("FailedAndUnresolvableNodes"));
        var refusals = new HashMap<String, String>();
        for (NodeInfo node : feasible) {
            if (!kept.contains(node.name())) {
                refusals.put(
                        node.name(),
                        reasons.getOrDefault(
                                node.name(),
                                "node(s) didn't pass the extender " + settings.urlPrefix()));
            }
        }
        return refusals;
    }

    /** Who does not answer has no opinion, as upstream. */
    @Override
    public long @Nullable [] rate(PodInfo pod, List<NodeInfo> feasible) {
        if (settings.prioritizeVerb().isEmpty()) {
            return null;
        }
        try {
            var scores = calls.ask(settings.prioritizeVerb(), question(pod, feasible)).scores();
            return feasible.stream()
                    .mapToLong(node -> scores.getOrDefault(node.name(), 0L))
                    .map(score -> score * settings.weight() * POINT)
                    .toArray();
        } catch (ExtenderException failure) {
            LOG.warn("an extender does not rate {}: {}", pod.name(), failure.getMessage());
            return null;
        }
    }

    @Override
    public List<Candidate> evictions(
            PodInfo pod, List<Candidate> candidates, Map<String, NodeInfo> byName) {
        if (settings.preemptVerb().isEmpty()) {
            return candidates;
        }
        try {
            var wanted = calls.ask(settings.preemptVerb(), preemption(pod, candidates)).victims();
            var accepted = new ArrayList<Candidate>();
            for (Candidate candidate : candidates) {
                var victims = wanted.get(candidate.nodeName());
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
            LOG.warn("{} preempts without an extender: {}", pod.name(), failure.getMessage());
            return candidates;
        }
    }

    /** An extender may name other Pods of the Node than the scheduler did, as upstream. */
    private Candidate eviction(NodeInfo node, ExtenderResponse.Victims wanted) {
        var victims =
                node.pods().stream().filter(pod -> wanted.uids().contains(pod.uid())).toList();
        if (victims.isEmpty() || victims.size() < wanted.uids().size()) {
            throw new ExtenderException(
                    "the extender %s must name Pods of node %s as victims, but names %s"
                            .formatted(settings.urlPrefix(), node.name(), wanted.uids()));
        }
        return new Candidate(node.name(), victims, wanted.breaking());
    }

    private Map<String, Object> preemption(PodInfo pod, List<Candidate> candidates) {
        var byNode = new HashMap<String, Object>();
        for (Candidate each : candidates) {
            var victims =
                    each.victims().stream().map(this::victim).filter(Objects::nonNull).toList();
            byNode.put(
                    each.nodeName(), Map.of("Pods", victims, "NumPDBViolations", each.breaking()));
        }
        var question = about(pod);
        question.put(settings.knowsNodes() ? "NodeNameToMetaVictims" : "NodeNameToVictims", byNode);
        return question;
    }

    private @Nullable Object victim(PodInfo pod) {
        return settings.knowsNodes()
                ? Map.of("UID", pod.uid())
                : pods.get(pod.name().namespace(), pod.name().name());
    }

    private Map<String, Object> about(PodInfo pod) {
        var question = new HashMap<String, Object>();
        Pod asked = pods.get(pod.name().namespace(), pod.name().name());
        if (asked == null) {
            throw new ExtenderException("the Pod is gone");
        }
        question.put("Pod", asked);
        return question;
    }

    private Map<String, Object> question(PodInfo pod, List<NodeInfo> feasible) {
        var question = about(pod);
        if (settings.knowsNodes()) {
            question.put("NodeNames", feasible.stream().map(NodeInfo::name).toList());
        } else {
            var items =
                    feasible.stream()
                            .map(node -> nodes.get(null, node.name()))
                            .filter(node -> node != null)
                            .toList();
            question.put("Nodes", Map.of("metadata", Map.of(), "items", items));
        }
        return question;
    }

    boolean binds() {
        return !settings.bindVerb().isEmpty();
    }

    /**
     * Has the extender bind a Pod. Returns whether it has answered; if it need not, others may.
     *
     * @throws ExtenderFailure if the Pod is not bound
     */
    boolean bind(PodId pod, String nodeName) {
        var question =
                Map.<String, Object>of(
                        "PodName", pod.name(),
                        "PodNamespace", pod.namespace(),
                        "PodUID", pod.uid(),
                        "Node", nodeName);
        try {
            var error = calls.ask(settings.bindVerb(), question).text("Error");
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
