package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The commands of kubectl that would allow what is asked about. */
final class GrantCommands {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9@%+=:,./_-]+");
    private static final Pattern UNUSUAL = Pattern.compile("[^a-z0-9.]+");
    private static final String ACCOUNT = "system:serviceaccount:";

    private final AccessQuery question;
    private final RequestInfo request;

    GrantCommands(AccessQuery question) {
        this.question = question;
        this.request = question.request();
    }

    /** Binds a role that exists. */
    String of(CandidateRole role) {
        String kind = role.namespace().isEmpty() ? "clusterrole" : "role";
        return bind(kind, role.name());
    }

    /** Makes a role for nothing else, and binds it. */
    List<String> exactly() {
        boolean local = isLocal();
        String what = request.resourceRequest() ? request.resource() : request.path();
        String name = name(request.verb() + "-" + what + "-" + request.subresource());
        var role = new StringBuilder("kubectl create ");
        role.append(local ? "role " : "clusterrole ").append(name);
        role.append(" --verb=").append(quoted(request.verb()));
        if (request.resourceRequest()) {
            role.append(" --resource=").append(quoted(question.resource()));
            if (!request.name().isEmpty()) {
                role.append(" --resource-name=").append(quoted(request.name()));
            }
        } else {
            role.append(" --non-resource-url=").append(quoted(request.path()));
        }
        return List.of(role + place(local), bind(local ? "role" : "clusterrole", name));
    }

    private boolean isLocal() {
        return !request.namespace().isEmpty();
    }

    private String bind(String roleKind, String role) {
        boolean local = isLocal();
        return "kubectl create %s %s --%s=%s %s%s"
                .formatted(
                        local ? "rolebinding" : "clusterrolebinding",
                        name(subjectName() + "-" + role),
                        roleKind,
                        quoted(role),
                        subject(),
                        place(local));
    }

    private String place(boolean local) {
        return local ? " -n " + quoted(request.namespace()) : "";
    }

    private String subjectName() {
        String user = question.user().name();
        return user.substring(user.lastIndexOf(':') + 1);
    }

    private String subject() {
        String user = question.user().name();
        return user.startsWith(ACCOUNT)
                ? "--serviceaccount=" + quoted(user.substring(ACCOUNT.length()))
                : "--user=" + quoted(user);
    }

    /** A name that Kubernetes takes. */
    private static String name(String text) {
        String plain = UNUSUAL.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("-");
        return plain.replaceAll("^[.-]+|[.-]+$", "");
    }

    /** For a shell: people paste these lines, and names may be of others' choice. */
    private static String quoted(String text) {
        return PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
