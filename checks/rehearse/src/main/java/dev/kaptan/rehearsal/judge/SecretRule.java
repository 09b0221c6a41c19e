package dev.kaptan.rehearsal.judge;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;

/** Reports the keys of Secrets whose values change. */
final class SecretRule {

    private SecretRule() {}

    /**
     * Returns whether an object is a Secret of the application, rather than of Helm or the cluster.
     */
    static boolean isApplicationSecret(JsonNode object) {
        return ObjectRef.of(object).is("Secret")
                && !ClusterState.isAssumed(object)
                && !Json.text(object, "type")
                        .matches("helm\\.sh/release\\.v1|kubernetes\\.io/service-account-token");
    }

    static List<UpgradeFinding> apply(Transition upgrade) {
        var findings = new ArrayList<UpgradeFinding>();
        for (var old : upgrade.before().state().ofKind("Secret")) {
            var ref = ObjectRef.of(old);
            var next = upgrade.after().state().get(ref);
            if (next == null || !isApplicationSecret(old) || !isApplicationSecret(next)) {
                continue;
            }
            var keys =
                    old.path("data").propertyNames().stream()
                            .filter(key ->
                                    next.path("data").has(key)
                                            && !Json.at(old, "data", key)
                                                    .equals(Json.at(next, "data", key)))
                            .filter(key -> !Json.text(old, "data", key).isEmpty())
                            .sorted()
                            .toList();
            if (!keys.isEmpty()) {
                var lines =
                        new ArrayList<>(
                                List.of(
                                        "The value of %s changes."
                                                .formatted(String.join(", ", keys))));
                lines.addAll(staleUsers(ref, upgrade));
                findings.add(
                        UpgradeFinding.of(
                                Verdict.CHANGED_SECRET,
                                ref,
                                lines,
                                "If the value is generated, read the existing one with lookup, or"
                                        + " take it from a Secret that the user creates."));
            }
        }
        return findings;
    }

    private static List<String> staleUsers(ObjectRef secret, Transition upgrade) {
        return upgrade.after().state().workloads().stream()
                .filter(each ->
                        each.isReplicated() && !RestartRule.hasLostPods(each.ref(), upgrade))
                .filter(each -> upgrade.before().state().get(each.ref()) != null)
                .filter(each ->
                        PodReferences.of(each.ref(), each.podSpec()).stream()
                                .anyMatch(use -> use.object().equals(secret)))
                .map(each -> each.ref() + " uses it, and is not restarted.")
                .toList();
    }
}
