package dev.kaptan.gateway.audit;

import dev.kaptan.plugin.authorization.RequestInfo;

import java.util.List;

/**
 * The resources of one API group in an audit rule. {@code pods} matches only the main resource,
 * while {@code pods/*} and {@code *} also match subresources.
 *
 * @param names object names, or empty for all
 */
record GroupResources(String group, List<String> resources, List<String> names) {

    GroupResources {
        resources = List.copyOf(resources);
        names = List.copyOf(names);
    }

    boolean match(RequestInfo request) {
        return (group.equals("*") || group.equals(request.apiGroup()))
                && (resources.isEmpty()
                        || (names.isEmpty() || names.contains(request.name()))
                                && resources.stream().anyMatch(each -> matches(each, request)));
    }

    private static boolean matches(String pattern, RequestInfo request) {
        String subresource = request.subresource();
        String whole =
                subresource.isEmpty() ? request.resource() : request.resource() + "/" + subresource;
        return pattern.equals("*")
                || pattern.equals(whole)
                || pattern.equals(request.resource() + "/*")
                || !subresource.isEmpty() && pattern.equals("*/" + subresource);
    }
}
