package dev.kaptan.api.engine.explain;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A query about whether a user may perform a request.
 *
 * @param kind the resource's kind; null for non-resource paths and resources that are not served
 */
record AccessQuery(User user, RequestInfo request, @Nullable Kind kind) {

    private static final String ACCOUNT = "system:serviceaccount:";

    /**
     * Reads the parameters {@code user}, {@code group}, {@code verb}, {@code resource}, {@code
     * subresource}, {@code name}, {@code namespace} and {@code path}. The name is dropped for the
     * create verb, because authorizers do not see it either.
     *
     * @throws ApiException BadRequest if a parameter is missing or invalid
     */
    static AccessQuery of(ApiRequest requested, Kinds kinds) {
        QueryParameters query = requested.query();
        for (List<String> values : query.values().values()) {
            if (values.stream().anyMatch(text -> text.chars().anyMatch(Character::isISOControl))) {
                throw ApiException.badRequest("parameters must be plain text");
            }
        }
        User user = user(requested.user(), query);
        String verb = query.first("verb");
        String path = query.first("path");
        String resource = query.first("resource");
        if (verb.isEmpty() || path.isEmpty() == resource.isEmpty()) {
            throw ApiException.badRequest(
                    "specify verb=get and resource=pods, or verb=get and path=/metrics; user,"
                            + " group, namespace, name and subresource are optional");
        }
        if (resource.isEmpty()) {
            var request = new RequestInfo(false, verb, path, "", "", "", "", "", "");
            return new AccessQuery(user, request, null);
        }
        Kind kind = kind(resource, kinds);
        int dot = resource.indexOf('.');
        return new AccessQuery(
                user,
                new RequestInfo(
                        true,
                        verb,
                        "",
                        kind != null ? kind.group() : dot < 0 ? "" : resource.substring(dot + 1),
                        kind == null ? "*" : kind.version(),
                        kind == null || kind.namespaced() ? query.first("namespace") : "",
                        kind != null
                                ? kind.plural()
                                : dot < 0 ? resource : resource.substring(0, dot),
                        query.first("subresource"),
                        verb.equals("create") ? "" : query.first("name")),
                kind);
    }

    private static User user(User self, QueryParameters query) {
        String name = query.first("user");
        List<String> groups = query.all("group");
        if (groups.isEmpty() && (name.isEmpty() || name.equals(self.name()))) {
            return self;
        }
        var all = new ArrayList<>(groups);
        String[] parts = name.split(":", 4);
        if (name.startsWith(ACCOUNT) && parts.length == 4) {
            all.addAll(User.serviceAccount(parts[2], parts[3]).groups());
        }
        if (name.equals(User.ANONYMOUS)) {
            all.add(User.UNAUTHENTICATED_GROUP);
        }
        return new User(name.isEmpty() ? self.name() : name, "", all, Map.of()).authenticated();
    }

    /** Finds a kind by plural, singular, short name or kind, with or without its group. */
    private static @Nullable Kind kind(String text, Kinds kinds) {
        String desired = text.toLowerCase(Locale.ROOT);
        for (Kind kind : kinds.all()) {
            String group = kind.group().isEmpty() ? "" : "." + kind.group();
            var names = new ArrayList<>(kind.shortNames());
            names.add(kind.plural());
            names.add(kind.singular());
            names.add(kind.kind().toLowerCase(Locale.ROOT));
            if (names.contains(desired)
                    || names.stream().anyMatch(name -> (name + group).equals(desired))) {
                return kind;
            }
        }
        return null;
    }

    /**
     * Describes the request, such as {@code delete deployments.apps "web" in the namespace shop}.
     */
    String describe() {
        if (!request.resourceRequest()) {
            return request.verb() + " the path " + request.path();
        }
        String name = request.name().isEmpty() ? "" : " \"" + request.name() + "\"";
        String place =
                kind != null && !kind.namespaced()
                        ? ""
                        : request.namespace().isEmpty()
                                ? " in all namespaces"
                                : " in the namespace " + request.namespace();
        return request.verb() + " " + resource() + name + place;
    }

    /** Returns the resource in kubectl syntax, such as {@code deployments.apps/scale}. */
    String resource() {
        String group = request.apiGroup().isEmpty() ? "" : "." + request.apiGroup();
        String part = request.subresource().isEmpty() ? "" : "/" + request.subresource();
        return request.resource() + group + part;
    }
}
