package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.authorization.explain.AccessExplanation.RoleMatch;
import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.api.engine.authorization.rbac.GrantedRole;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.model.kind.Kind;

import org.jspecify.annotations.Nullable;

/** Writes an explanation for people. */
final class ExplanationFormatter {

    private final AccessExplanation explanation;
    private final StringBuilder text = new StringBuilder();

    private ExplanationFormatter(AccessExplanation explanation) {
        this.explanation = explanation;
    }

    /**
     * @param outcome null where admission was not asked
     */
    static String of(AccessExplanation explanation, @Nullable AdmissionOutcome outcome) {
        var words = new ExplanationFormatter(explanation);
        AccessQuery question = explanation.question();
        words.line(
                (explanation.allowed() ? "Yes: " : "No: ")
                        + question.user().name()
                        + (explanation.allowed() ? " may " : " may not ")
                        + question.words()
                        + ".");
        if (explanation.allowed()) {
            words.allowed();
        } else {
            words.refused();
        }
        if (outcome != null) {
            outcome.words().forEach(words::line);
        }
        return words.text.toString();
    }

    /** Names of roles and bindings may have any character, and users choose them. */
    private void line(String line) {
        text.append(TerminalSanitizer.of(line)).append('\n');
    }

    private void allowed() {
        if (explanation.ofMaster()) {
            line("The group system:masters may do everything, and no role can take that away.");
        } else if (explanation.allowing().isEmpty()) {
            line(
                    explanation.reason().isEmpty()
                            ? "No role allows it, but another authorizer does."
                            : "No role allows it, but another authorizer says: "
                                    + explanation.reason());
        }
        for (RoleMatch source : explanation.allowing()) {
            line("");
            line(given(source.role()) + ", which has this rule:");
            if (source.rule() != null) {
                line("  " + rule(source.rule()));
            }
        }
    }

    private String rule(PolicyRule rule) {
        var request = explanation.question().request();
        String verbs = RoleNearMiss.shortened(rule.verbs(), request.verb());
        if (!request.resourceRequest()) {
            return verbs + " on " + RoleNearMiss.shortened(rule.nonResourceUrls(), request.path());
        }
        String part = request.subresource().isEmpty() ? "" : "/" + request.subresource();
        String names =
                rule.resourceNames().isEmpty()
                        ? ""
                        : ", named " + RoleNearMiss.shortened(rule.resourceNames(), request.name());
        String groups = String.join(", ", rule.apiGroups().stream().map(RoleNearMiss::shown).toList());
        return "%s on %s%s (API group %s)"
                .formatted(
                        verbs,
                        RoleNearMiss.shortened(rule.resources(), request.resource() + part),
                        names,
                        groups);
    }

    private static String given(GrantedRole role) {
        String binding =
                role.namespace().isEmpty()
                        ? "ClusterRoleBinding " + role.binding()
                        : "RoleBinding " + role.binding() + " in " + role.namespace();
        return "%s gives %s the %s %s"
                .formatted(binding, role.subject(), role.roleKind(), role.role());
    }

    private void refused() {
        unknownVerb();
        if (!explanation.allowing().isEmpty()) {
            line("Roles allow it, but an authorizer that is asked before them does not.");
        }
        if (!explanation.reason().isEmpty()) {
            line("The reason given: " + explanation.reason());
        }
        if (explanation.denied() && explanation.allowing().isEmpty()) {
            line("An authorizer denies it: roles help only where they are asked before that one.");
        }
        if (!explanation.close().isEmpty()) {
            line("");
            line("Close, but not enough:");
            explanation
                    .close()
                    .forEach(each -> line("  " + given(each.role()) + ": " + each.objection()));
        }
        if (explanation.allowing().isEmpty()) {
            grants();
        }
    }

    private void unknownVerb() {
        Kind kind = explanation.question().kind();
        var request = explanation.question().request();
        if (request.resourceRequest() && kind == null) {
            line("This server has no resource " + explanation.question().resource() + ".");
        } else if (kind != null && request.subresource().isEmpty() && !kind.has(request.verb())) {
            line(
                    "No request has the verb %s for %s; theirs are %s."
                            .formatted(
                                    request.verb(),
                                    request.resource(),
                                    String.join(", ", kind.verbs())));
        }
    }

    private void grants() {
        var grants = new GrantCommands(explanation.question());
        if (!explanation.offers().isEmpty()) {
            line("");
            line("Each of these roles would allow it, and more:");
            for (CandidateRole role : explanation.offers()) {
                line("  " + grants.of(role));
            }
        }
        line("");
        line("This would allow nothing else:");
        grants.exactly().forEach(command -> line("  " + command));
    }
}
