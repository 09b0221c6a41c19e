package dev.kaptan.api.engine.rest.review;

import dev.kaptan.api.engine.authorization.rbac.PolicyRule;
import dev.kaptan.api.engine.authorization.rbac.RbacAuthorizer;
import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.rest.write.ManagedFieldsRecorder;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.authentication.TokenAuthenticator.Identity;
import dev.kaptan.plugin.authentication.TokenAuthenticator.InvalidTokenException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.Authorizer;
import dev.kaptan.plugin.authorization.Authorizer.Decision;

import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.Set;

/** Serves the review kinds of {@code authentication.k8s.io} and {@code authorization.k8s.io}. */
public final class ReviewHandler {

    private static final Set<String> GROUPS =
            Set.of("authentication.k8s.io", "authorization.k8s.io");

    private final Authorizer authorizer;
    private final RbacAuthorizer roles;
    private final TokenAuthenticator authenticator;
    private final KubernetesRelease release;
    private final Clock clock;

    /**
     * Creates the handler.
     *
     * @param roles the source of the rules in SelfSubjectRulesReviews
     */
    public ReviewHandler(
            Authorizer authorizer,
            RbacAuthorizer roles,
            TokenAuthenticator authenticator,
            KubernetesRelease release,
            Clock clock) {
        this.release = release;
        this.clock = clock;
        this.authorizer = authorizer;
        this.roles = roles;
        this.authenticator = authenticator;
    }

    /** Returns whether this class serves the kind. */
    public static boolean handles(Kind kind) {
        return GROUPS.contains(kind.group());
    }

    public ApiResponse serve(ServedResource resource, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiateObject(request);
        ObjectNode review = RequestBodyDecoder.object(resource.kind(), request).object();
        ManagedFieldsRecorder.recordUnstored(resource.kind(), request, review, clock);
        ObjectNode spec = Json.ensureObject(review, "spec");
        User user = request.user();
        ObjectNode status =
                switch (resource.kind().kind()) {
                    case "SelfSubjectReview" -> self(review, user);
                    case "SelfSubjectAccessReview",
                            "SubjectAccessReview",
                            "LocalSubjectAccessReview" ->
                            access(resource.kind().kind(), request, review);
                    case "SelfSubjectRulesReview" -> {
                        review.putObject("metadata");
                        review.putObject("spec");
                        yield rules(user, spec);
                    }
                    case "TokenReview" -> token(spec);
                    default -> throw ApiException.unknownPath();
                };
        review.set("status", status);
        return ResponseEncoder.tree(201, review, format, List.of());
    }

    private ObjectNode self(ObjectNode review, User user) {
        review.remove("spec");
        review.putObject("metadata")
                .put("creationTimestamp", MetadataFields.format(clock.instant()));
        ObjectNode status = Json.object();
        status.set("userInfo", ReviewUserInfo.toJson(user));
        return status;
    }

    private ObjectNode access(String kind, ApiRequest request, ObjectNode review) {
        var requested = AccessAttributes.of(review, kind, request.info().namespace(), release);
        if (kind.startsWith("Local")) {
            MetadataFields.of(review).put("namespace", request.info().namespace());
        }
        User user =
                kind.startsWith("Self")
                        ? request.user()
                        : ReviewUserInfo.ofSpec(Json.ensureObject(review, "spec"));
        ObjectNode status = Json.object();
        switch (authorizer.authorize(user, requested.request())) {
            case Decision.Allowed(String reason) -> setDecision(status, true, false, reason);
            case Decision.Denied(String reason) -> setDecision(status, false, true, reason);
            case Decision.NoOpinion(String reason) -> setDecision(status, false, false, reason);
        }
        if (!requested.ignored().isEmpty()) {
            String errors = String.join(", ", requested.ignored());
            status.put(
                    "evaluationError",
                    requested.ignored().size() == 1 ? errors : "[" + errors + "]");
        }
        return status;
    }

    private static void setDecision(
            ObjectNode status, boolean allowed, boolean denied, String reason) {
        status.put("allowed", allowed);
        if (denied) {
            status.put("denied", true);
        }
        if (!reason.isEmpty()) {
            status.put("reason", reason);
        }
    }

    private ObjectNode rules(User user, ObjectNode spec) {
        String namespace = Json.text(spec, "namespace");
        if (namespace.isEmpty()) {
            throw ApiException.badRequest("no namespace on request");
        }
        ObjectNode status = Json.object();
        ArrayNode resources = status.putArray("resourceRules");
        ArrayNode paths = status.putArray("nonResourceRules");
        for (PolicyRule rule : roles.rulesFor(user, namespace)) {
            ObjectNode entry = Json.object();
            putStrings(entry, "verbs", rule.verbs());
            if (rule.resources().isEmpty()) {
                putStrings(entry, "nonResourceURLs", rule.nonResourceUrls());
                paths.add(entry);
            } else {
                putStrings(entry, "apiGroups", rule.apiGroups());
                putStrings(entry, "resources", rule.resources());
                if (!rule.resourceNames().isEmpty()) {
                    putStrings(entry, "resourceNames", rule.resourceNames());
                }
                resources.add(entry);
            }
        }
        return status.put("incomplete", false);
    }

    private static void putStrings(ObjectNode node, String field, List<String> texts) {
        ArrayNode array = node.putArray(field);
        texts.forEach(array::add);
    }

    private ObjectNode token(ObjectNode spec) {
        String token = Json.text(spec, "token");
        if (token.isEmpty()) {
            throw ApiException.badRequest("token is required for TokenReview in authentication");
        }
        List<String> audiences =
                spec.path("audiences").valueStream().map(a -> a.asString("")).toList();
        ObjectNode status = Json.object();
        status.putObject("user");
        try {
            Identity identity = authenticator.authenticate(token, audiences);
            if (identity != null) {
                status.put("authenticated", true);
                status.set("user", ReviewUserInfo.toJson(identity.user().authenticated()));
                putStrings(status, "audiences", identity.audiences());
            } else {
                status.put("error", "invalid bearer token");
            }
        } catch (InvalidTokenException e) {
            status.put("error", "[invalid bearer token, " + e.getMessage() + "]");
        }
        return status;
    }
}
