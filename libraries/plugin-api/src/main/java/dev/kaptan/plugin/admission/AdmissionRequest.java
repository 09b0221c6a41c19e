package dev.kaptan.plugin.admission;

import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * A write or connect request under admission, like the {@code request} of an AdmissionReview. It is
 * valid only during the call that it is passed to. The API server implements this interface, and
 * later releases may add methods.
 *
 * <p>Objects are JSON trees in the version that {@link #resource} names, with their defaults.
 */
public interface AdmissionRequest {

    /** What a request does. */
    enum Operation {
        /** A POST, or a server-side apply of an object that does not exist. */
        CREATE,
        /** A PUT or PATCH of an existing object. */
        UPDATE,
        /** The deletion of one object, also as part of a collection. */
        DELETE,
        /** An exec, attach, port-forward or proxy request, which writes nothing. */
        CONNECT
    }

    /**
     * A resource in one version.
     *
     * @param group empty for the core group
     * @param resource the lower-case plural, such as {@code deployments}
     */
    record GroupVersionResource(String group, String version, String resource) {}

    /** Returns what the request does. */
    Operation operation();

    /** Returns the resource that the request addresses. */
    GroupVersionResource resource();

    /** Returns the subresource, such as {@code status}; empty for the main resource. */
    String subresource();

    /** Returns the object's namespace; empty for a cluster-scoped resource. */
    String namespace();

    /** Returns the object's name; empty if the server has yet to generate it. */
    String name();

    /**
     * Returns the new object; null for {@code DELETE}. For {@code CONNECT} it holds the connect
     * options, and some subresources have a kind of their own, such as Eviction.
     */
    @Nullable ObjectNode object();

    /** Returns the stored object, which must not be modified; null if there is none. */
    @Nullable ObjectNode oldObject();

    /** Returns the user, after impersonation. */
    User user();

    /** Returns whether nothing will be stored. If so, a plugin must have no side effects. */
    boolean dryRun();

    /** Returns the request's options, such as {@code CreateOptions}, which must not be modified. */
    ObjectNode options();

    /**
     * Returns a lister of a built-in or custom resource.
     *
     * <pre>{@code
     * var namespace = request.lister("", "v1", "namespaces").get(request.namespace());
     * }</pre>
     *
     * @param group empty for the core group
     * @param resource the lower-case plural, such as {@code deployments}
     * @throws IllegalArgumentException if the server does not store that resource
     */
    ObjectLister lister(String group, String version, String resource);

    /** Adds a Warning header to the response, which kubectl prints. */
    void warn(String message);

    /**
     * Returns the exception that rejects the request with 403 Forbidden, for the plugin to throw.
     * The client gets {@code deployments.apps "web" is forbidden: EXPLANATION}.
     */
    RuntimeException forbidden(String explanation);

    /**
     * Returns whether the request addresses this resource, in any version, and not a subresource.
     *
     * @param group empty for the core group
     * @param resource the lower-case plural, such as {@code deployments}
     */
    boolean isFor(String group, String resource);

    /**
     * Returns the new object.
     *
     * @throws IllegalStateException if the operation is {@code DELETE}
     */
    default ObjectNode requireObject() {
        ObjectNode object = object();
        if (object == null) {
            throw new IllegalStateException(operation() + " has no object");
        }
        return object;
    }
}
