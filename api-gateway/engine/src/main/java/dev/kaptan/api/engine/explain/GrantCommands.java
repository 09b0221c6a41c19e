package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Builds the kubectl commands that would grant the queried permission. */
final class GrantCommands {

    private static final Pattern SHELL_SAFE = Pattern.compile("[A-Za-z0-9@%+=:,./_-]+");
    private static final Pattern INVALID_NAME_CHARS = Pattern.compile("[^a-z0-9.]+");
    private static final String ACCOUNT = "system:serviceaccount:";

    private final AccessQuery query;
    private final RequestInfo request;

    GrantCommands(AccessQuery query) {
        this.query = query;
        this.request = query.request();
    }

    /** Returns the command that binds an existing role. */
    String of(CandidateRole role) {
        String kind = role.namespace().isEmpty() ? "clusterrole" : "role";
        return bind(kind, role.name());
    }

    /** Returns the commands that create and bind a role with only this permission. */
    List<String> leastPrivilegeCommands() {
        boolean local = isNamespaced();
        String what = request.resourceRequest() ? request.resource() : request.path();
        String name = name(request.verb() + "-" + what + "-" + request.subresource());
        var role = new StringBuilder("kubectl create ");
        role.append(local ? "role " : "clusterrole ").append(name);
        role.append(" --verb=").append(quoted(request.verb()));
        if (request.resourceRequest()) {
            role.append(" --resource=").append(quoted(query.resource()));
            if (!request.name().isEmpty()) {
                role.append(" --resource-name=").append(quoted(request.name()));
            }
        } else {
            role.append(" --non-resource-url=").append(quoted(request.path()));
        }
        return List.of(role + namespaceFlag(local), bind(local ? "role" : "clusterrole", name));
    }

    private boolean isNamespaced() {
        return !request.namespace().isEmpty();
    }

    private String bind(String roleKind, String role) {
        boolean local = isNamespaced();
        return "kubectl create %s %s --%s=%s %s%s"
                .formatted(
                        local ? "rolebinding" : "clusterrolebinding",
                        name(subjectName() + "-" + role),
                        roleKind,
                        quoted(role),
                        subject(),
                        namespaceFlag(local));
    }

    private String namespaceFlag(boolean local) {
        return local ? " -n " + quoted(request.namespace()) : "";
    }

    private String subjectName() {
        String user = query.user().name();
        return user.substring(user.lastIndexOf(':') + 1);
    }

    private String subject() {
        String user = query.user().name();
        return user.startsWith(ACCOUNT)
                ? "--serviceaccount=" + quoted(user.substring(ACCOUNT.length()))
                : "--user=" + quoted(user);
    }

    /** Converts text to a valid Kubernetes name. */
    private static String name(String text) {
        String plain = INVALID_NAME_CHARS.matcher(text.toLowerCase(Locale.ROOT)).replaceAll("-");
        return plain.replaceAll("^[.-]+|[.-]+$", "");
    }

    /**
     * Quotes for a shell, because users paste these commands and other users may control the names.
     */
    private static String quoted(String text) {
        return SHELL_SAFE.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
