package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.authorization.rbac.RbacPolicy.EffectiveRules;
import dev.kaptan.plugin.authentication.User;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Builds upstream's error message for a user who tries to grant permissions that they do not hold.
 */
final class EscalationMessage {

    /** The fields that rules must share to be merged into one. */
    private record RuleMergeKey(List<String> groups, List<String> resources, List<String> names) {}

    private EscalationMessage() {}

    /**
     * Returns why a user may not grant the rules, or an empty string if they hold all of them.
     *
     * @param effectiveRules the user's permissions in the scope of the rules
     */
    static String describe(
            User user, EffectiveRules effectiveRules, Collection<PolicyRule> granted) {
        var missing =
                granted.stream()
                        .flatMap(rule -> rule.atoms().stream())
                        .filter(atom ->
                                effectiveRules.rules().stream()
                                        .noneMatch(own -> own.coversAtom(atom)))
                        .toList();
        if (missing.isEmpty()) {
            return "";
        }
        String rules =
                merged(missing).stream()
                        .map(PolicyRule::text)
                        .sorted()
                        .distinct()
                        .collect(Collectors.joining("\n"));
        String errors =
                effectiveRules.missingRoles().isEmpty()
                        ? ""
                        : "; resolution errors: ["
                                + String.join(" ", effectiveRules.missingRoles())
                                + "]";
        return "user \"%s\" (groups=%s) is attempting to grant RBAC permissions not currently held:\n%s%s"
                .formatted(user.name(), quoted(user.groups()), rules, errors);
    }

    private static String quoted(List<String> texts) {
        return texts.stream()
                .map(text -> '"' + text + '"')
                .collect(Collectors.joining(" ", "[", "]"));
    }

    /** Merges single-verb rules for the same resource into one rule. */
    private static List<PolicyRule> merged(List<PolicyRule> atoms) {
        var merged = new ArrayList<PolicyRule>();
        Map<RuleMergeKey, List<String>> verbs = new LinkedHashMap<>();
        for (PolicyRule atom : atoms) {
            if (atom.nonResourceUrls().isEmpty()) {
                var mergeKey =
                        new RuleMergeKey(atom.apiGroups(), atom.resources(), atom.resourceNames());
                verbs.computeIfAbsent(mergeKey, key -> new ArrayList<>()).addAll(atom.verbs());
            } else {
                merged.add(atom);
            }
        }
        verbs.forEach((mergeKey, all) ->
                merged.add(
                        new PolicyRule(
                                all,
                                mergeKey.groups,
                                mergeKey.resources,
                                mergeKey.names,
                                List.of())));
        return merged;
    }
}
