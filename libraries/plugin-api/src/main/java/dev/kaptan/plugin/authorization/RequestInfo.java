package dev.kaptan.plugin.authorization;

/**
 * The attributes of a request, derived only from its method, path and query, like upstream's {@code
 * RequestInfo}.
 *
 * <p>Strings that do not apply are empty, as in {@code SubjectAccessReview} attributes.
 *
 * @param resourceRequest whether the path is under {@code /api/<version>/} or {@code
 *     /apis/<group>/<version>/} and names a resource
 * @param verb {@code get list watch create update patch delete deletecollection} for resources
 *     (special verbs such as {@code bind} are not derived from requests); otherwise the lower-case
 *     HTTP method
 * @param path the decoded path, without the query
 * @param apiGroup empty for the core group
 * @param subresource the segment after the name; anything after it, as in {@code
 *     nodes/n/proxy/stats}, appears only in {@code path}
 * @param name empty for collection requests
 * @param fieldSelector the unparsed field selector of a collection request
 * @param labelSelector the unparsed label selector of a collection request
 */
public record RequestInfo(
        boolean resourceRequest,
        String verb,
        String path,
        String apiGroup,
        String apiVersion,
        String namespace,
        String resource,
        String subresource,
        String name,
        String fieldSelector,
        String labelSelector) {

    /** Creates the attributes of a request without selectors. */
    public RequestInfo(
            boolean resourceRequest,
            String verb,
            String path,
            String apiGroup,
            String apiVersion,
            String namespace,
            String resource,
            String subresource,
            String name) {
        this(
                resourceRequest,
                verb,
                path,
                apiGroup,
                apiVersion,
                namespace,
                resource,
                subresource,
                name,
                "",
                "");
    }

    /**
     * Returns whether the path addresses something inside a namespace, as {@code
     * /api/v1/namespaces/a/pods} does and {@code /api/v1/namespaces/a} does not.
     */
    public boolean insideNamespace() {
        if (namespace.isEmpty() || !resource.equals("namespaces")) {
            return !namespace.isEmpty();
        }
        return !namespace.equals(name) || path.contains("/" + namespace + "/namespaces");
    }

    /** Returns a copy with the given field and label selectors. */
    public RequestInfo selecting(String fields, String labels) {
        return new RequestInfo(
                resourceRequest,
                verb,
                path,
                apiGroup,
                apiVersion,
                namespace,
                resource,
                subresource,
                name,
                fields,
                labels);
    }

    /** Returns a copy with another verb, for an additional authorization check. */
    public RequestInfo withVerb(String other) {
        return with(other, path);
    }

    /** Returns a copy with another path to the same object. */
    public RequestInfo withPath(String other) {
        return with(verb, other);
    }

    private RequestInfo with(String newVerb, String newPath) {
        return new RequestInfo(
                resourceRequest,
                newVerb,
                newPath,
                apiGroup,
                apiVersion,
                namespace,
                resource,
                subresource,
                name,
                fieldSelector,
                labelSelector);
    }
}
