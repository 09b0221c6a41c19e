package dev.kaptan.api.engine.explain;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.api.engine.authorization.ImpersonationPermissions;
import dev.kaptan.api.engine.authorization.PermissionChecker;
import dev.kaptan.api.engine.authorization.rbac.CandidateRole;
import dev.kaptan.api.engine.authorization.rbac.GrantedRole;
import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.authorization.rbac.RbacAuthorizer;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Serves {@link #PATH}, which explains why a request is allowed or denied. Users with access to the
 * path may query their own access. Queries about other users require permission to create
 * SubjectAccessReviews. Roles that would allow the request are shown only to users who may list
 * roles.
 *
 * <p>A POST also explains admission by making a dry run as the queried user. For another user, this
 * requires permission to impersonate them.
 */
public final class AccessExplainer {

    /**
     * The endpoint, queried like {@code ?user=ann&verb=delete&resource=deployments&namespace=shop},
     * optionally with {@code output=json}.
     */
    public static final String PATH = "/kaptan/why";

    /** The prefix of roles meant for cluster components, not for people. */
    private static final String SYSTEM_ROLE_PREFIX = "system:";

    private static final RequestInfo REVIEW =
            new RequestInfo(
                    true,
                    "create",
                    "",
                    "authorization.k8s.io",
                    "v1",
                    "",
                    "subjectaccessreviews",
                    "",
                    "");

    private static final int MAX_NEAR_MISSES = 5;
    private static final int MAX_CANDIDATE_ROLES = 3;

    private final Authorizer authorizer;
    private final RbacAuthorizer roles;
    private final ResourceRegistry registry;
    private final AdmissionExplainer admission;

    /**
     * Creates an explainer.
     *
     * @param requests serves an API request without authorizing it
     */
    public AccessExplainer(
            Authorizer authorizer,
            RbacAuthorizer roles,
            ResourceRegistry registry,
            Function<ApiRequest, ApiResponse> requests) {
        this.authorizer = authorizer;
        this.roles = roles;
        this.registry = registry;
        this.admission = new AdmissionExplainer(authorizer, registry, requests);
    }

    /**
     * Evaluates an access query.
     *
     * @throws ApiException BadRequest for an invalid query, Forbidden for an unauthorized query
     *     about another user
     */
    public ApiResponse serve(ApiRequest request) {
        Kinds kinds = registry.current().kinds();
        boolean dryRun = request.method().equals("POST");
        SubmittedManifest manifest = dryRun ? SubmittedManifest.of(request, kinds) : null;
        ApiRequest requested = manifest == null ? request : manifest.completed(request);
        var query = AccessQuery.of(requested, kinds);
        if (!query.user().equals(request.user())) {
            requirePermissions(request, query.user(), dryRun);
        }
        AccessExplanation explanation = explain(query, request.user());
        AdmissionQuery write =
                dryRun && explanation.allowed()
                        ? AdmissionQuery.of(query, requested.query().first("name"), manifest)
                        : null;
        return respond(
                explanation,
                write == null ? null : admission.explain(write, request.user()),
                request.query().first("output").equals("json"));
    }

    private void requirePermissions(ApiRequest request, User other, boolean dryRun) {
        var permissions = new PermissionChecker(authorizer);
        permissions.require(request.user(), REVIEW);
        if (dryRun) {
            ImpersonationPermissions.of(other, request.query().all("group"))
                    .forEach(needed -> permissions.require(request.user(), needed));
        }
    }

    private static ApiResponse respond(
            AccessExplanation explanation, @Nullable AdmissionOutcome outcome, boolean json) {
        byte[] body =
                json
                        ? Json.bytes(explanation.json(outcome))
                        : ExplanationFormatter.of(explanation, outcome).getBytes(UTF_8);
        return new Document(
                200,
                json ? "application/json" : "text/plain; charset=utf-8",
                Content.of(body),
                List.of(),
                Map.of("X-Content-Type-Options", "nosniff"));
    }

    /** Returns whether a user may list a namespace's Roles, or ClusterRoles if it is empty. */
    private boolean mayListRoles(User user, String namespace) {
        String plural = namespace.isEmpty() ? "clusterroles" : "roles";
        var listing =
                new RequestInfo(
                        true,
                        "list",
                        "",
                        "rbac.authorization.k8s.io",
                        "v1",
                        namespace,
                        plural,
                        "",
                        "");
        return authorizer.authorize(user, listing) instanceof Decision.Allowed;
    }

    private List<CandidateRole> candidateRoles(RequestInfo request, User requester) {
        boolean everywhere = mayListRoles(requester, "");
        boolean here =
                !request.namespace().isEmpty() && mayListRoles(requester, request.namespace());
        return roles.rolesAllowing(request).stream()
                .filter(role -> role.namespace().isEmpty() ? everywhere : here)
                .filter(role -> !role.name().startsWith(SYSTEM_ROLE_PREFIX))
                .limit(MAX_CANDIDATE_ROLES)
                .toList();
    }

    private AccessExplanation explain(AccessQuery query, User requester) {
        RequestInfo request = query.request();
        Decision decision = authorizer.authorize(query.user(), request);
        var allowing = new ArrayList<AccessExplanation.RoleMatch>();
        var close = new ArrayList<AccessExplanation.RoleMatch>();
        for (GrantedRole role : roles.rolesOf(query.user())) {
            PolicyRule rule = allowing(role, request);
            String mismatchReason =
                    role.exists()
                            ? RoleMismatchExplainer.mismatch(role, request)
                            : "the role does not exist";
            if (rule != null) {
                allowing.add(new AccessExplanation.RoleMatch(role, rule, ""));
            } else if (!mismatchReason.isEmpty() && close.size() < MAX_NEAR_MISSES) {
                close.add(new AccessExplanation.RoleMatch(role, null, mismatchReason));
            }
        }
        boolean allowed = decision instanceof Decision.Allowed;
        return new AccessExplanation(
                query,
                allowed,
                decision instanceof Decision.Denied,
                decision.reason(),
                allowing,
                allowed ? List.of() : close,
                allowed ? List.of() : candidateRoles(request, requester));
    }

    private static @Nullable PolicyRule allowing(GrantedRole role, RequestInfo request) {
        boolean here = role.namespace().isEmpty() || role.namespace().equals(request.namespace());
        return here
                ? role.rules().stream()
                        .filter(rule -> rule.allows(request))
                        .findFirst()
                        .orElse(null)
                : null;
    }
}
