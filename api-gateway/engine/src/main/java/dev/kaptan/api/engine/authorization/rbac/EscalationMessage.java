package dev.kaptan.api.engine.authorization.rbac;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.rbac.RbacPolicy.EffectiveRules;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Tells users in upstream's words what they would grant without having it. */
final class EscalationMessage {

    /** What rules must share so that one rule can say them all. */
    private record RuleMergeKey(List<String> groups, List<String> resources, List<String> names) {}

    private EscalationMessage() {}

    /**
     * Why a user may not grant rules; empty where they hold all of them.
     *
     * @param held what the user may do where the rules will hold
     */
    static String refusal(User user, EffectiveRules held, Collection<PolicyRule> granted) {
        var missing =
                granted.stream()
                        .flatMap(rule -> rule.atoms().stream())
                        .filter(atom ->
                                held.rules().stream().noneMatch(own -> own.coversAtom(atom)))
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
                held.missingRoles().isEmpty()
                        ? ""
                        : "; resolution errors: [" + String.join(" ", held.missingRoles()) + "]";
        return "user \"%s\" (groups=%s) is attempting to grant RBAC permissions not currently held:\n%s%s"
                .formatted(user.name(), quoted(user.groups()), rules, errors);
    }

    private static String quoted(List<String> texts) {
        return texts.stream()
                .map(text -> '"' + text + '"')
                .collect(Collectors.joining(" ", "[", "]"));
    }

    /** One rule for all verbs on a resource. */
    private static List<PolicyRule> merged(List<PolicyRule> atoms) {
        var merged = new ArrayList<PolicyRule>();
        Map<RuleMergeKey, List<String>> verbs = new LinkedHashMap<>();
        for (PolicyRule atom : atoms) {
            if (atom.nonResourceUrls().isEmpty()) {
                var resource =
                        new RuleMergeKey(atom.apiGroups(), atom.resources(), atom.resourceNames());
                verbs.computeIfAbsent(resource, key -> new ArrayList<>()).addAll(atom.verbs());
            } else {
                merged.add(atom);
            }
        }
        verbs.forEach((resource, all) ->
                merged.add(
                        new PolicyRule(
                                all,
                                resource.groups,
                                resource.resources,
                                resource.names,
                                List.of())));
        return merged;
    }
}
