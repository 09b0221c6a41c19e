package dev.kaptan.scheduler.reader;

import dev.kaptan.scheduler.model.AffinityTerm;
import dev.kaptan.scheduler.model.ParsedLabelSelector;
import dev.kaptan.scheduler.model.PodAffinityTerms;
import dev.kaptan.scheduler.model.SpreadConstraint;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads a Pod's affinity, anti-affinity and topology spread constraints. */
final class PodAffinityReader {

    private final String namespace;
    private final Map<String, String> labels;

    private PodAffinityReader(Pod pod) {
        this.namespace = pod.getMetadata().getNamespace();
        this.labels =
                Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.<String, String>of());
    }

    static PodAffinityTerms read(Pod pod) {
        @Nullable Affinity affinity = pod.getSpec().getAffinity();
        var constraints = pod.getSpec().getTopologySpreadConstraints();
        if (affinity == null && constraints.isEmpty()) {
            return PodAffinityTerms.NONE;
        }
        return new PodAffinityReader(pod).readTerms(affinity, constraints);
    }

    private PodAffinityTerms readTerms(
            @Nullable Affinity affinity, List<TopologySpreadConstraint> constraints) {
        var requiredAffinity = new ArrayList<AffinityTerm>();
        var requiredAntiAffinity = new ArrayList<AffinityTerm>();
        var preferred = new ArrayList<AffinityTerm.Weighted>();
        if (affinity != null && affinity.getPodAffinity() != null) {
            var stated = affinity.getPodAffinity();
            requiredAffinity.addAll(
                    terms(stated.getRequiredDuringSchedulingIgnoredDuringExecution()));
            preferred.addAll(
                    weighted(stated.getPreferredDuringSchedulingIgnoredDuringExecution(), 1));
        }
        if (affinity != null && affinity.getPodAntiAffinity() != null) {
            var stated = affinity.getPodAntiAffinity();
            requiredAntiAffinity.addAll(
                    terms(stated.getRequiredDuringSchedulingIgnoredDuringExecution()));
            preferred.addAll(
                    weighted(stated.getPreferredDuringSchedulingIgnoredDuringExecution(), -1));
        }
        var spread = constraints.stream().map(this::constraint).toList();
        return new PodAffinityTerms(requiredAffinity, requiredAntiAffinity, preferred, spread);
    }

    private List<AffinityTerm> terms(List<PodAffinityTerm> stated) {
        return stated.stream().map(this::term).toList();
    }

    private List<AffinityTerm.Weighted> weighted(List<WeightedPodAffinityTerm> stated, int sign) {
        return stated.stream()
                .map(one ->
                        new AffinityTerm.Weighted(
                                sign * one.getWeight(), term(one.getPodAffinityTerm())))
                .toList();
    }

    /** Converts a term. If it selects no namespaces, it applies to the Pod's own. */
    private AffinityTerm term(PodAffinityTerm stated) {
        boolean ownNamespace =
                stated.getNamespaces().isEmpty() && stated.getNamespaceSelector() == null;
        ParsedLabelSelector pods =
                LabelSelectorReader.selector(
                        stated.getLabelSelector(),
                        labels,
                        stated.getMatchLabelKeys(),
                        stated.getMismatchLabelKeys());
        return new AffinityTerm(
                pods,
                ownNamespace ? Set.of(namespace) : Set.copyOf(stated.getNamespaces()),
                LabelSelectorReader.selector(stated.getNamespaceSelector()),
                stated.getTopologyKey());
    }

    private SpreadConstraint constraint(TopologySpreadConstraint stated) {
        return new SpreadConstraint(
                stated.getMaxSkew(),
                stated.getTopologyKey(),
                !"ScheduleAnyway".equals(stated.getWhenUnsatisfiable()),
                LabelSelectorReader.selector(
                        stated.getLabelSelector(), labels, stated.getMatchLabelKeys(), List.of()),
                Objects.requireNonNullElse(stated.getMinDomains(), 1),
                !"Ignore".equals(stated.getNodeAffinityPolicy()),
                "Honor".equals(stated.getNodeTaintsPolicy()));
    }
}
