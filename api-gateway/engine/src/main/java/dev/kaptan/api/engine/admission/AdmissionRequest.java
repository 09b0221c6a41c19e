package dev.kaptan.api.engine.admission;

import dev.kaptan.api.engine.authentication.User;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * A write on its way to the store, or a connection.
 *
 * @param subresource empty for the object itself
 * @param name empty where the server is to make one
 * @param object the object as it shall become, null for deletions; mutating plug-ins change it. Of
 *     a connection it is what the client says of it, and of some subresources it has {@link
 *     #subresourceKind another kind}
 * @param old the object as it is, null for creations; never changed
 * @param options what the client says of the write ({@code CreateOptions} and others), with kind
 *     and version; never changed
 * @param effects what the attempt does beside writing
 */
public record AdmissionRequest(
        Operation operation,
        ServedResource resource,
        String subresource,
        String namespace,
        String name,
        @Nullable ObjectNode object,
        @Nullable ObjectNode old,
        User user,
        boolean dryRun,
        ObjectNode options,
        WriteSideEffects effects) {

    /** What is done to the object; {@code CONNECT} opens a stream or a proxy and writes nothing. */
    public enum Operation {
        CREATE,
        UPDATE,
        DELETE,
        CONNECT
    }

    /** Tells the client something in a Warning header, if the write succeeds. */
    public void warn(String text) {
        effects.warn(text);
    }

    /** Whether plug-ins look at the object a second time. */
    public Reinvocation reinvocation() {
        return effects.reinvocation();
    }

    /** Has a reservation kept when the write has happened, and given back when it has not. */
    public void reserve(Reservation reservation) {
        effects.add(reservation);
    }

    /** Whether it is about this resource itself, of the core group where {@code group} is empty. */
    public boolean isAbout(String group, String plural) {
        return subresource.isEmpty()
                && resource.kind().group().equals(group)
                && resource.kind().plural().equals(plural);
    }

    /**
     * The subresource, where the objects are of its kind instead of the resource's: Scale, Binding,
     * Eviction, TokenRequest or the options of a connection. Else null.
     */
    public @Nullable Subresource subresourceKind() {
        Subresource own = subresource.isEmpty() ? null : resource.kind().subresource(subresource);
        return own != null && (own.scale() != null || !own.kind().equals(resource.kind().kind()))
                ? own
                : null;
    }

    /** The same request with the objects that a subresource makes of these. */
    public AdmissionRequest showing(ObjectNode shown, ObjectNode shownOld) {
        return new AdmissionRequest(
                operation,
                resource,
                subresource,
                namespace,
                name,
                shown,
                shownOld,
                user,
                dryRun,
                options,
                effects);
    }

    /** The object, for operations that have one. */
    public ObjectNode requireObject() {
        if (object == null) {
            throw new IllegalStateException(operation + " has no object");
        }
        return object;
    }

    /** A refusal; of an object that has no name yet it names what the name will begin with. */
    public ApiException forbidden(String explanation) {
        var kind = resource.kind();
        String shown =
                name.isEmpty() && object != null
                        ? Json.text(object, "metadata", "generateName")
                        : name;
        return ApiException.forbidden(kind.group(), kind.plural(), shown, explanation);
    }
}
