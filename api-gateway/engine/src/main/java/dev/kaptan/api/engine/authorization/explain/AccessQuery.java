package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.endpoints.request.RequestInfo;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Kinds;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What somebody wants to know.
 *
 * @param kind of the resource; null for paths and for resources that are not served
 */
record AccessQuery(User user, RequestInfo request, @Nullable Kind kind) {

    private static final String ACCOUNT = "system:serviceaccount:";

    /**
     * Reads the parameters {@code user}, {@code group}, {@code verb}, {@code resource}, {@code
     * subresource}, {@code name}, {@code namespace} and {@code path}. Requests that create objects
     * name none, as far as authorizers know.
     *
     * @throws ApiException BadRequest where one is missing or means nothing
     */
    static AccessQuery of(ApiRequest asked, Kinds kinds) {
        QueryParameters query = asked.query();
        for (List<String> values : query.values().values()) {
            if (values.stream().anyMatch(text -> text.chars().anyMatch(Character::isISOControl))) {
                throw ApiException.badRequest("parameters must be plain text");
            }
        }
        User user = user(asked.user(), query);
        String verb = query.first("verb");
        String path = query.first("path");
        String resource = query.first("resource");
        if (verb.isEmpty() || path.isEmpty() == resource.isEmpty()) {
            throw ApiException.badRequest(
                    "say verb=get and resource=pods, or verb=get and path=/metrics; user, group,"
                            + " namespace, name and subresource are optional");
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
        if (name.startsWith(ACCOUNT)) {
            String namespace = name.substring(ACCOUNT.length()).split(":", 2)[0];
            all.addAll(List.of("system:serviceaccounts", "system:serviceaccounts:" + namespace));
        }
        if (name.equals(User.ANONYMOUS)) {
            all.add(User.UNAUTHENTICATED_GROUP);
        }
        return new User(name.isEmpty() ? self.name() : name, "", all, Map.of()).authenticated();
    }

    /** By plural, singular, short name or kind, with or without its group. */
    private static @Nullable Kind kind(String text, Kinds kinds) {
        String wanted = text.toLowerCase(Locale.ROOT);
        for (Kind kind : kinds.all()) {
            String group = kind.group().isEmpty() ? "" : "." + kind.group();
            var names = new ArrayList<>(kind.shortNames());
            names.add(kind.plural());
            names.add(kind.singular());
            names.add(kind.kind().toLowerCase(Locale.ROOT));
            if (names.contains(wanted)
                    || names.stream().anyMatch(name -> (name + group).equals(wanted))) {
                return kind;
            }
        }
        return null;
    }

    /** What is asked about, such as {@code delete deployments.apps "web" in the namespace shop}. */
    String words() {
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

    /** As kubectl takes it: {@code deployments.apps/scale}. */
    String resource() {
        String group = request.apiGroup().isEmpty() ? "" : "." + request.apiGroup();
        String part = request.subresource().isEmpty() ? "" : "/" + request.subresource();
        return request.resource() + group + part;
    }
}
