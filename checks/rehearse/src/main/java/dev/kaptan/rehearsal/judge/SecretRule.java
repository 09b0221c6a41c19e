package dev.kaptan.rehearsal.judge;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.helpers.PemBlock;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reports the keys of Secrets whose values change. */
final class SecretRule {

    /** The hash of a password, which gets a new salt each time. */
    private static final Pattern BCRYPT = Pattern.compile("\\$2[aby]\\$\\d\\d\\$");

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
            var harmful = keys.stream().filter(key -> isHarmful(next, key, upgrade)).toList();
            if (!keys.isEmpty()) {
                findings.add(
                        UpgradeFinding.of(
                                        Verdict.CHANGED_SECRET,
                                        ref,
                                        "The value of %s changes."
                                                .formatted(
                                                        String.join(
                                                                ", ",
                                                                harmful.isEmpty()
                                                                        ? keys
                                                                        : harmful)),
                                        "If the value is generated, read the existing one with"
                                                + " lookup, or take it from a Secret that the user"
                                                + " creates.")
                                .with(
                                        staleUsers(ref, upgrade).stream()
                                                .map(each ->
                                                        each.ref()
                                                                + " uses it, and is not restarted.")
                                                .toList())
                                .warningIf(harmful.isEmpty()));
            }
        }
        return findings;
    }

    /**
     * A generated value does harm if something still has the old one: a volume, or a Pod that is
     * not restarted while others are. Any other change is a new setting.
     */
    private static boolean isHarmful(ObjectNode secret, String key, Transition upgrade) {
        var ref = ObjectRef.of(secret);
        var before = upgrade.before().state();
        var value = decoded(secret, key);
        if (upgrade.isOperated(ref)) {
            return true;
        }
        if (!PemBlock.parseAll(value).isEmpty() || BCRYPT.matcher(value).find()) {
            return false; // certificates and keys can be issued again
        }
        if (upgrade.provenance().generated().getOrDefault(ref, Set.of()).contains(key)) {
            int stale = staleUsers(ref, upgrade).size();
            return !before.ofKind("PersistentVolumeClaim").isEmpty()
                    || (stale > 0 && stale < users(ref, upgrade.after().state()).size());
        }
        return upgrade.provenance().author() == Provenance.Author.CHART
                && !value.strip().contains("\n")
                && users(ref, before).stream()
                        .anyMatch(each ->
                                ClaimRule.keepsData(each, before)
                                        && PodReferences.of(each.ref(), each.podSpec())
                                                .contains(new PodReferences.Use(ref, key, false)));
    }

    static String decoded(JsonNode secret, String key) {
        return new String(Base64.getDecoder().decode(Json.text(secret, "data", key)), UTF_8);
    }

    /** Returns the workloads that keep running, and whose Pods use a Secret. */
    static List<Workload> users(ObjectRef secret, ClusterState state) {
        return state.workloads().stream()
                .filter(each ->
                        each.isReplicated()
                                && PodReferences.of(each.ref(), each.podSpec()).stream()
                                        .anyMatch(use -> use.object().equals(secret)))
                .toList();
    }

    private static List<Workload> staleUsers(ObjectRef secret, Transition upgrade) {
        return users(secret, upgrade.after().state()).stream()
                .filter(each ->
                        !RestartRule.hasLostPods(each.ref(), upgrade)
                                && upgrade.before().state().get(each.ref()) != null)
                .toList();
    }
}
