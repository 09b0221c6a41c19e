package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.authorization.Authorizer;
import dev.kaptan.api.engine.authorization.Authorizer.Decision;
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
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.engine.registry.ResourceRegistry;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;
import static java.nio.charset.StandardCharsets.UTF_8;


import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Answers {@link #PATH}. Users who may use the path may ask about themselves. Questions about
 * others need the right to create SubjectAccessReviews. Roles that would help are named to users
 * who may list roles.
 *
 * <p>A POST also tells what admission makes of a write, which needs a rehearsal in the other user's
 * name and therefore the right to impersonate that user.
 */
public final class AccessExplainer {

    /**
     * {@code ?user=ann&verb=delete&resource=deployments&namespace=shop}, with {@code output=json}.
     */
    public static final String PATH = "/kaptan/why";

    /** Roles for the parts of a cluster, which are nothing for people. */
    private static final String OF_SERVERS = "system:";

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

    private static final int MOST_CLOSE = 5;
    private static final int MOST_OFFERS = 3;

    private final Authorizer authorizer;
    private final RbacAuthorizer roles;
    private final ResourceRegistry registry;
    private final AdmissionExplainer admission;

    /**
     * @param requests answers those about resources as it does for clients, without asking whether
     *     the user may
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
     * @throws ApiException BadRequest for questions that mean nothing, Forbidden for those about
     *     others
     */
    public ApiResponse serve(ApiRequest request) {
        Kinds kinds = registry.current().kinds();
        boolean rehearses = request.method().equals("POST");
        SubmittedManifest manifest = rehearses ? SubmittedManifest.of(request, kinds) : null;
        ApiRequest asked = manifest == null ? request : manifest.completed(request);
        var question = AccessQuery.of(asked, kinds);
        if (!question.user().equals(request.user())) {
            requireRights(request, question.user(), rehearses);
        }
        AccessExplanation explanation = explain(question, request.user());
        AdmissionQuery write =
                rehearses && explanation.allowed()
                        ? AdmissionQuery.of(question, asked.query().first("name"), manifest)
                        : null;
        return answer(
                explanation,
                write == null ? null : admission.explain(write, request.user()),
                request.query().first("output").equals("json"));
    }

    private void requireRights(ApiRequest request, User other, boolean rehearses) {
        var permissions = new PermissionChecker(authorizer);
        permissions.require(request.user(), REVIEW);
        if (rehearses) {
            ImpersonationPermissions.of(other, request.query().all("group"))
                    .forEach(needed -> permissions.require(request.user(), needed));
        }
    }

    private static ApiResponse answer(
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

    /**
     * @param namespace of the roles; empty for ClusterRoles
     */
    private boolean seesRoles(User user, String namespace) {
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

    private List<CandidateRole> offers(RequestInfo request, User asker) {
        boolean everywhere = seesRoles(asker, "");
        boolean here = !request.namespace().isEmpty() && seesRoles(asker, request.namespace());
        return roles.rolesAllowing(request).stream()
                .filter(role -> role.namespace().isEmpty() ? everywhere : here)
                .filter(role -> !role.name().startsWith(OF_SERVERS))
                .limit(MOST_OFFERS)
                .toList();
    }

    private AccessExplanation explain(AccessQuery question, User asker) {
        RequestInfo request = question.request();
        Decision decision = authorizer.authorize(question.user(), request);
        var allowing = new ArrayList<AccessExplanation.RoleMatch>();
        var close = new ArrayList<AccessExplanation.RoleMatch>();
        for (GrantedRole role : roles.rolesOf(question.user())) {
            PolicyRule rule = allowing(role, request);
            String objection =
                    role.exists() ? RoleNearMiss.objection(role, request) : "it is not there";
            if (rule != null) {
                allowing.add(new AccessExplanation.RoleMatch(role, rule, ""));
            } else if (!objection.isEmpty() && close.size() < MOST_CLOSE) {
                close.add(new AccessExplanation.RoleMatch(role, null, objection));
            }
        }
        boolean allowed = decision instanceof Decision.Allowed;
        return new AccessExplanation(
                question,
                allowed,
                decision instanceof Decision.Denied,
                decision.reason(),
                allowing,
                allowed ? List.of() : close,
                allowed ? List.of() : offers(request, asker));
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
