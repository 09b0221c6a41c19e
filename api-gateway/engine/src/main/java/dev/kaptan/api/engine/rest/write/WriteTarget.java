package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.admission.AdmissionAttributes;
import dev.kaptan.api.engine.admission.WriteSideEffects;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.plugin.admission.AdmissionRequest.Operation;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/**
 * The object that a write addresses, with the user and options of the write.
 *
 * @param name the object's name; empty if the request body provides it
 * @param manager the client's field manager
 * @param dryRun whether to run every step except storing
 * @param options the request's write options
 */
public record WriteTarget(
        ServedResource resource,
        String subresource,
        String namespace,
        String name,
        User user,
        String manager,
        boolean dryRun,
        WriteOptions options) {

    /** Creates the target of a write that the API server makes itself. */
    public WriteTarget(
            ServedResource resource,
            String subresource,
            String namespace,
            String name,
            User user,
            String manager,
            boolean dryRun) {
        this(resource, subresource, namespace, name, user, manager, dryRun, WriteOptions.NONE);
    }

    /**
     * Creates the target of a client's request.
     *
     * @throws ApiException Invalid if {@code dryRun} has any value other than {@code All}
     */
    public static WriteTarget of(ServedResource resource, ApiRequest request) {
        var info = request.info();
        return new WriteTarget(
                resource,
                info.subresource(),
                info.namespace(),
                info.name(),
                request.user(),
                FieldManagerName.of(request),
                dryRun(request.query().all("dryRun")),
                WriteOptions.of(request));
    }

    static boolean dryRun(List<String> values) {
        for (String value : values) {
            if (!value.equals("All")) {
                var cause =
                        new Cause(
                                "FieldValueNotSupported",
                                "Unsupported value: \"" + value + "\": supported values: \"All\"",
                                "dryRun");
                throw ApiException.invalid("meta.k8s.io", "CreateOptions", "", List.of(cause));
            }
        }
        return !values.isEmpty();
    }

    public WriteTarget named(String other) {
        return new WriteTarget(
                resource, subresource, namespace, other, user, manager, dryRun, options);
    }

    /** Returns the same target in another API version. */
    WriteTarget in(ServedResource version) {
        return new WriteTarget(
                version, subresource, namespace, name, user, manager, dryRun, options);
    }

    /** Returns the same target for a write through a subresource. */
    public WriteTarget withSubresource(String name) {
        return new WriteTarget(
                resource, name, namespace, this.name, user, manager, dryRun, options);
    }

    public String key() {
        return resource.key(namespace, name);
    }

    /** Returns the authorization attributes for another verb on the same object. */
    RequestInfo access(String verb) {
        var kind = resource.kind();
        return new RequestInfo(
                true,
                verb,
                "",
                kind.group(),
                kind.version(),
                namespace,
                kind.plural(),
                subresource,
                name);
    }

    /** Builds the admission request for a write. */
    public AdmissionAttributes admission(
            Operation operation,
            @Nullable ObjectNode object,
            @Nullable ObjectNode old,
            WriteSideEffects effects) {
        return admission(operation, object, old, options.json(operation), dryRun, effects);
    }

    /** Builds the admission request for a deletion, with the client's DeleteOptions. */
    AdmissionAttributes deletion(
            ObjectNode old, DeletionOptions deletion, WriteSideEffects effects) {
        return admission(
                Operation.DELETE, null, old, deletion.toJson(), deletion.dryRun(), effects);
    }

    private AdmissionAttributes admission(
            Operation operation,
            @Nullable ObjectNode object,
            @Nullable ObjectNode old,
            ObjectNode optionsJson,
            boolean isDryRun,
            WriteSideEffects effects) {
        return new AdmissionAttributes(
                operation,
                resource,
                subresource,
                namespace,
                name,
                object,
                old,
                user,
                options.verb(),
                isDryRun,
                optionsJson,
                effects,
                null);
    }

    public ApiException notFound() {
        return ApiException.notFound(resource.kind().group(), resource.kind().plural(), name);
    }

    ApiException conflict(String explanation) {
        var kind = resource.kind();
        return ApiException.conflict(kind.group(), kind.plural(), name, explanation);
    }

    ApiException modified() {
        return ApiException.staleResourceVersion(
                resource.kind().group(), resource.kind().plural(), name);
    }

    ApiException invalid(List<Cause> causes) {
        // Upstream names the kind that it stores, which for all Events is in the core group.
        String group = resource.kind().group();
        return ApiException.invalid(
                group.equals("events.k8s.io") ? "" : group, resource.kind().kind(), name, causes);
    }
}
