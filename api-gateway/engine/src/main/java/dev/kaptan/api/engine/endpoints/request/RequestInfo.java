package dev.kaptan.api.engine.endpoints.request;

import java.util.Arrays;

/**
 * What a request is about, read off method, path and query alone; upstream's {@code RequestInfo}.
 *
 * <p>Strings that do not apply are empty, as on the wire ({@code SubjectAccessReview} attributes).
 *
 * @param resourceRequest whether the path lies below {@code /api/<version>/} or {@code
 *     /apis/<group>/<version>/} and names a resource
 * @param verb {@code get list watch create update patch delete deletecollection} for resources
 *     (also {@code bind}-like special verbs are not made here); the lower-case HTTP method
 *     otherwise
 * @param path the decoded path, without the query
 * @param apiGroup empty for the core group
 * @param subresource the segment after the name; what follows it, as in {@code
 *     nodes/n/proxy/stats}, stands in {@code path} alone
 * @param name empty for requests on collections
 * @param fieldSelector what a request on a collection is restricted to, as the client wrote it
 * @param labelSelector the same for labels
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
     * Whether the path leads into a namespace, as {@code /api/v1/namespaces/a/pods} does and {@code
     * /api/v1/namespaces/a} does not.
     */
    public boolean insideNamespace() {
        if (namespace.isEmpty() || !resource.equals("namespaces")) {
            return !namespace.isEmpty();
        }
        return !namespace.equals(name) || path.contains("/" + namespace + "/namespaces");
    }

    /** The same request for a part of the collection alone. */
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

    /** The same request with another verb, for authorization. */
    public RequestInfo withVerb(String other) {
        return with(other, path);
    }

    /** The same request with another path, whose object is the same. */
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

    /** Whether the request only concerns objects with this value in the field. */
    public boolean selects(String field, String value) {
        return Arrays.stream(fieldSelector.split(",", -1))
                .map(String::strip)
                .anyMatch(term ->
                        term.equals(field + "=" + value) || term.equals(field + "==" + value));
    }
}
