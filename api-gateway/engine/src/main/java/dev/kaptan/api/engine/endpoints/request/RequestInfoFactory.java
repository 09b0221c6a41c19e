package dev.kaptan.api.engine.endpoints.request;

import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.selector.FieldSelector;
import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Parses a request line into a {@link RequestInfo}, following upstream's <a
 * href="https://pkg.go.dev/k8s.io/apiserver/pkg/endpoints/request#RequestInfoFactory">RequestInfoFactory</a>.
 */
public final class RequestInfoFactory {

    private static final Set<String> SPECIAL_VERBS = Set.of("proxy", "watch");
    private static final Set<String> SELECTING_VERBS = Set.of("list", "watch", "deletecollection");
    private static final Set<String> NAMESPACE_SUBRESOURCES = Set.of("status", "finalize");

    /** Where Spring users look. As an alias, it needs no rule that upstream's roles lack. */
    private static final String API_DOCS = "/v3/api-docs";

    private RequestInfoFactory() {}

    /**
     * Derives the request attributes from the method, path and query.
     *
     * @param method the HTTP method, upper-case
     * @param path the decoded path, without the query
     */
    public static RequestInfo parse(String method, String path, QueryParameters query) {
        if (path.equals(API_DOCS) || path.startsWith(API_DOCS + "/")) {
            return parse(method, "/openapi/generators" + path.substring(API_DOCS.length()), query);
        }
        List<String> parts = new ArrayList<>(Arrays.asList(path.split("/", -1)));
        if (hasEmptySegment(path)) {
            return nonResource(method, path, List.of(), false, false);
        }
        if (parts.size() > 1 && parts.getFirst().isEmpty()) {
            parts.removeFirst();
        }
        while (!parts.isEmpty() && parts.getLast().isEmpty()) {
            parts.removeLast();
        }
        boolean core = !parts.isEmpty() && parts.getFirst().equals("api");
        boolean grouped = !parts.isEmpty() && parts.getFirst().equals("apis");
        if ((core && parts.size() >= 3) || (grouped && parts.size() >= 4)) {
            String group = core ? "" : parts.get(1);
            String version = parts.get(core ? 1 : 2);
            return resource(
                    method, path, query, group, version, parts.subList(core ? 2 : 3, parts.size()));
        }
        return nonResource(method, path, parts, core, grouped);
    }

    /**
     * Returns whether a doubled slash keeps the path from matching a route. It may stand for the
     * namespace, which generated clients leave empty to list all, or in the path of a proxy.
     */
    private static boolean hasEmptySegment(String path) {
        return path.contains("//")
                && path.replaceFirst("/namespaces//(?=[^/])", "/")
                        .replaceFirst("(/[^/]+/proxy)/.*|/+$", "$1")
                        .contains("//");
    }

    private static RequestInfo nonResource(
            String method, String path, List<String> parts, boolean core, boolean grouped) {
        String group = grouped && parts.size() > 1 ? parts.get(1) : "";
        int versionAt = core ? 1 : 2;
        String version = (core || grouped) && parts.size() > versionAt ? parts.get(versionAt) : "";
        return new RequestInfo(
                false,
                method.toLowerCase(java.util.Locale.ROOT),
                path,
                group,
                version,
                "",
                "",
                "",
                "");
    }

    private static RequestInfo resource(
            String method,
            String path,
            QueryParameters query,
            String group,
            String version,
            List<String> rest) {
        String special =
                SPECIAL_VERBS.contains(rest.getFirst()) && rest.size() > 1 ? rest.getFirst() : "";
        List<String> parts = special.isEmpty() ? rest : rest.subList(1, rest.size());
        String namespace = "";
        if (parts.getFirst().equals("namespaces") && parts.size() > 1) {
            namespace = parts.get(1);
            if (parts.size() > 2 && !NAMESPACE_SUBRESOURCES.contains(parts.get(2))) {
                parts = parts.subList(2, parts.size());
            }
        }
        String resource = parts.getFirst();
        String name = parts.size() > 1 ? parts.get(1) : "";
        String subresource = parts.size() > 2 && special.isEmpty() ? parts.get(2) : "";
        String verb = special.isEmpty() ? verb(method, name.isEmpty(), query) : special;
        if (verb.equals("list") || (verb.equals("watch") && special.isEmpty())) {
            name = nameSelected(query);
        }
        var info =
                new RequestInfo(
                        true, verb, path, group, version, namespace, resource, subresource, name);
        return SELECTING_VERBS.contains(verb) && special.isEmpty()
                ? info.selecting(query.first("fieldSelector"), query.first("labelSelector"))
                : info;
    }

    private static String verb(String method, boolean collection, QueryParameters query) {
        return switch (method) {
            case "POST" -> "create";
            case "PUT" -> "update";
            case "PATCH" -> "patch";
            case "DELETE" -> collection ? "deletecollection" : "delete";
            case "GET", "HEAD" -> collection ? (query.flag("watch") ? "watch" : "list") : "get";
            default -> "";
        };
    }

    /**
     * Returns the name that a list or watch selects with {@code fieldSelector=metadata.name=x}, so
     * that RBAC rules with {@code resourceNames} can allow the request.
     */
    private static String nameSelected(QueryParameters query) {
        String selector = query.first("fieldSelector");
        if (selector.isEmpty()) {
            return "";
        }
        try {
            return FieldSelector.parse(selector).requirements().stream()
                    .filter(each -> each.field().equals("metadata.name") && !each.negated())
                    .map(FieldSelector.Requirement::value)
                    .findFirst()
                    .filter(name -> NameValidation.pathSegment(name).isEmpty())
                    .orElse("");
        } catch (IllegalArgumentException rejectedLater) {
            return "";
        }
    }
}
