package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.api.engine.authorization.rbac.GrantedRole;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.explain.AccessExplanation.RoleMatch;
import dev.kaptan.api.model.kind.Kind;

import org.jspecify.annotations.Nullable;

/** Formats an access explanation as human-readable text. */
final class ExplanationFormatter {

    private final AccessExplanation explanation;
    private final StringBuilder text = new StringBuilder();

    private ExplanationFormatter(AccessExplanation explanation) {
        this.explanation = explanation;
    }

    /** Formats an explanation. {@code outcome} is null if admission was not run. */
    static String of(AccessExplanation explanation, @Nullable AdmissionOutcome outcome) {
        var formatter = new ExplanationFormatter(explanation);
        AccessQuery query = explanation.query();
        formatter.line(
                (explanation.allowed() ? "Yes: " : "No: ")
                        + query.user().name()
                        + (explanation.allowed() ? " may " : " may not ")
                        + query.describe()
                        + ".");
        if (explanation.allowed()) {
            formatter.writeAllowed();
        } else {
            formatter.writeDenied();
        }
        if (outcome != null) {
            outcome.describe().forEach(formatter::line);
        }
        return formatter.text.toString();
    }

    /**
     * Sanitizes each line, because user-chosen role and binding names may contain any character.
     */
    private void line(String line) {
        text.append(TerminalSanitizer.of(line)).append('\n');
    }

    private void writeAllowed() {
        if (explanation.isMaster()) {
            line("The group system:masters may do everything, and no role can take that away.");
        } else if (explanation.allowing().isEmpty()) {
            line(
                    explanation.reason().isEmpty()
                            ? "No role allows it, but another authorizer does."
                            : "No role allows it, but another authorizer says: "
                                    + explanation.reason());
        }
        for (RoleMatch roleMatch : explanation.allowing()) {
            line("");
            line(describeGrant(roleMatch.role()) + ", which has this rule:");
            if (roleMatch.rule() != null) {
                line("  " + rule(roleMatch.rule()));
            }
        }
    }

    private String rule(PolicyRule rule) {
        var request = explanation.query().request();
        String verbs = RoleMismatchExplainer.shortened(rule.verbs(), request.verb());
        if (!request.resourceRequest()) {
            return verbs
                    + " on "
                    + RoleMismatchExplainer.shortened(rule.nonResourceUrls(), request.path());
        }
        String part = request.subresource().isEmpty() ? "" : "/" + request.subresource();
        String names =
                rule.resourceNames().isEmpty()
                        ? ""
                        : ", named "
                                + RoleMismatchExplainer.shortened(
                                        rule.resourceNames(), request.name());
        String groups =
                String.join(
                        ", ", rule.apiGroups().stream().map(RoleMismatchExplainer::shown).toList());
        return "%s on %s%s (API group %s)"
                .formatted(
                        verbs,
                        RoleMismatchExplainer.shortened(
                                rule.resources(), request.resource() + part),
                        names,
                        groups);
    }

    private static String describeGrant(GrantedRole role) {
        String binding =
                role.namespace().isEmpty()
                        ? "ClusterRoleBinding " + role.binding()
                        : "RoleBinding " + role.binding() + " in " + role.namespace();
        return "%s gives %s the %s %s"
                .formatted(binding, role.subject(), role.roleKind(), role.role());
    }

    private void writeDenied() {
        writeUnknownVerb();
        if (!explanation.allowing().isEmpty()) {
            line("Roles allow it, but an authorizer that runs before RBAC does not.");
        }
        if (!explanation.reason().isEmpty()) {
            line("The reason given: " + explanation.reason());
        }
        if (explanation.denied() && explanation.allowing().isEmpty()) {
            line("An authorizer denies it: roles help only if RBAC runs before that authorizer.");
        }
        if (!explanation.nearMisses().isEmpty()) {
            line("");
            line("Close, but not enough:");
            explanation
                    .nearMisses()
                    .forEach(each ->
                            line("  " + describeGrant(each.role()) + ": " + each.mismatch()));
        }
        if (explanation.allowing().isEmpty()) {
            writeGrants();
        }
    }

    private void writeUnknownVerb() {
        Kind kind = explanation.query().kind();
        var request = explanation.query().request();
        if (request.resourceRequest() && kind == null) {
            line("This server has no resource " + explanation.query().resource() + ".");
        } else if (kind != null
                && request.subresource().isEmpty()
                && !kind.supportsVerb(request.verb())) {
            line(
                    "The verb %s does not apply to %s; the supported verbs are %s."
                            .formatted(
                                    request.verb(),
                                    request.resource(),
                                    String.join(", ", kind.verbs())));
        }
    }

    private void writeGrants() {
        var grants = new GrantCommands(explanation.query());
        if (!explanation.candidateRoles().isEmpty()) {
            line("");
            line("Each of these roles would allow it, and more:");
            for (CandidateRole role : explanation.candidateRoles()) {
                line("  " + grants.of(role));
            }
        }
        line("");
        line("To grant only this permission:");
        grants.leastPrivilegeCommands().forEach(command -> line("  " + command));
    }
}
