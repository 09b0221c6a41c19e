package dev.kaptan.api.engine.authorization.explain;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * A write to an object that somebody asks about.
 *
 * @param name empty where the server is to make one
 * @param manifest the object as it shall become; null where it stays as it is, or goes
 */
record AdmissionQuery(
        User user,
        String verb,
        Kind kind,
        String namespace,
        String name,
        @Nullable ObjectNode manifest) {

    /**
     * @throws ApiException BadRequest for names that would lead to another path
     */
    AdmissionQuery {
        for (String segment : new String[] {namespace, name}) {
            var wrong = NameValidation.pathSegment(segment);
            if (!wrong.isEmpty()) {
                throw ApiException.badRequest("'" + segment + "' " + wrong.getFirst());
            }
        }
    }

    /**
     * Null for what is no write to a whole object: a subresource, a path, an object whose namespace
     * is not named.
     */
    static @Nullable AdmissionQuery of(
            AccessQuery question, String name, @Nullable SubmittedManifest manifest) {
        Kind kind = manifest == null ? question.kind() : manifest.kind();
        var request = question.request();
        if (kind == null
                || !request.subresource().isEmpty()
                || kind.namespaced() && request.namespace().isEmpty()) {
            return null;
        }
        return new AdmissionQuery(
                question.user(),
                request.verb(),
                kind,
                request.namespace(),
                name,
                manifest == null ? null : manifest.object());
    }
}
