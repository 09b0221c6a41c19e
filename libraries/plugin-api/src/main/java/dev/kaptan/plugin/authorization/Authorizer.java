package dev.kaptan.plugin.authorization;

import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.authentication.User;

/**
 * Decides whether a user may perform a request, like upstream's {@code authorizer.Authorizer}. It
 * also decides SubjectAccessReviews, and thus {@code kubectl auth can-i}.
 *
 * <p>The first authorizer with an opinion decides. Added authorizers come before Node and RBAC, so
 * they can both allow and deny. For the cluster's own components (nodes, the scheduler, the
 * controller manager and the ServiceAccounts of {@code kube-system}) they come last, and can only
 * allow more. No authorizer is called for the group {@code system:masters}.
 *
 * <pre>{@code
 * public class ProtectNamespaces implements Authorizer {
 *     public Decision authorize(User user, RequestInfo request) {
 *         return request.verb().equals("delete") && request.resource().equals("namespaces")
 *                 ? new Decision.Denied("only administrators delete namespaces")
 *                 : Decision.NO_OPINION;
 *     }
 * }
 * }</pre>
 */
@FunctionalInterface
public interface Authorizer extends Plugin {

    /**
     * Decides one request. Called concurrently, and sometimes more than once for a request. If the
     * call throws or times out, the request is denied.
     */
    Decision authorize(User user, RequestInfo request);

    /** An authorization decision. If no authorizer has an opinion, the request is denied. */
    sealed interface Decision {

        /** No opinion, without a reason. */
        Decision NO_OPINION = new NoOpinion("");

        /** Returns the reason that the client and the audit log get, which may be empty. */
        String reason();

        /** The request is allowed, and no further authorizer is called. */
        record Allowed(String reason) implements Decision {}

        /** The request fails with 403 Forbidden, and no further authorizer is called. */
        record Denied(String reason) implements Decision {}

        /** The next authorizer decides. */
        record NoOpinion(String reason) implements Decision {}
    }
}
