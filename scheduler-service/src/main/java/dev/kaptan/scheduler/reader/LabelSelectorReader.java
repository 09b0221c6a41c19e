package dev.kaptan.scheduler.reader;

import dev.kaptan.helpers.selector.SelectorRequirement;
import dev.kaptan.scheduler.model.ParsedLabelSelector;

import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Converts API label selectors to {@link ParsedLabelSelector}s. */
public final class LabelSelectorReader {

    private LabelSelectorReader() {}

    /**
     * Converts a selector. As upstream, null matches nothing and an empty selector matches
     * everything.
     */
    public static ParsedLabelSelector selector(@Nullable LabelSelector stated) {
        return stated == null
                ? ParsedLabelSelector.NOTHING
                : new ParsedLabelSelector(requirements(stated));
    }

    /**
     * Converts a selector. Adds a requirement for each of {@code matchLabelKeys} and {@code
     * mismatchLabelKeys}, using the value of the Pod's own label.
     */
    static ParsedLabelSelector selector(
            @Nullable LabelSelector stated,
            Map<String, String> ownLabels,
            List<String> sameKeys,
            List<String> otherKeys) {
        if (stated == null) {
            return ParsedLabelSelector.NOTHING;
        }
        var requirements = requirements(stated);
        addOwn(requirements, ownLabels, sameKeys, SelectorRequirement.Operator.IN);
        addOwn(requirements, ownLabels, otherKeys, SelectorRequirement.Operator.NOT_IN);
        return new ParsedLabelSelector(requirements);
    }

    private static void addOwn(
            List<SelectorRequirement> requirements,
            Map<String, String> ownLabels,
            List<String> keys,
            SelectorRequirement.Operator operator) {
        for (String key : keys) {
            @Nullable String own = ownLabels.get(key);
            if (own != null) {
                requirements.add(new SelectorRequirement(key, operator, Set.of(own)));
            }
        }
    }

    private static List<SelectorRequirement> requirements(LabelSelector stated) {
        var requirements = new ArrayList<SelectorRequirement>();
        if (stated.getMatchLabels() != null) {
            stated.getMatchLabels()
                    .forEach((key, value) ->
                            requirements.add(
                                    new SelectorRequirement(
                                            key, SelectorRequirement.Operator.IN, Set.of(value))));
        }
        for (LabelSelectorRequirement one : stated.getMatchExpressions()) {
            requirements.add(
                    new SelectorRequirement(
                            one.getKey(),
                            NodeAffinityReader.operator(one.getOperator()),
                            Set.copyOf(one.getValues())));
        }
        return requirements;
    }
}
