package dev.kaptan.api.engine.explain;

import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * A write whose admission outcome is queried.
 *
 * @param name empty if the server will generate one
 * @param manifest the desired object; null if it is unchanged or deleted
 */
record AdmissionQuery(
        User user,
        String verb,
        Kind kind,
        String namespace,
        String name,
        @Nullable ObjectNode manifest) {

    /** Rejects a name or namespace that is not a valid path segment with BadRequest. */
    AdmissionQuery {
        for (String segment : new String[] {namespace, name}) {
            var wrong = NameValidation.pathSegment(segment);
            if (!wrong.isEmpty()) {
                throw ApiException.badRequest("'" + segment + "' " + wrong.getFirst());
            }
        }
    }

    /**
     * Converts an access query to an admission query. Returns null for subresources, non-resource
     * paths, and namespaced kinds without a namespace.
     */
    static @Nullable AdmissionQuery of(
            AccessQuery query, String name, @Nullable SubmittedManifest manifest) {
        Kind kind = manifest == null ? query.kind() : manifest.kind();
        var request = query.request();
        if (kind == null
                || !request.subresource().isEmpty()
                || kind.namespaced() && request.namespace().isEmpty()) {
            return null;
        }
        return new AdmissionQuery(
                query.user(),
                request.verb(),
                kind,
                request.namespace(),
                name,
                manifest == null ? null : manifest.object());
    }
}
