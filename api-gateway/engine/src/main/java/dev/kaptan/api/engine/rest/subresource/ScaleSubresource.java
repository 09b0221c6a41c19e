package dev.kaptan.api.engine.rest.subresource;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.registry.ServedResources;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.rest.write.Patch;
import dev.kaptan.api.engine.rest.write.RequestBodyDecoder;
import dev.kaptan.api.engine.rest.write.ServerSideApplyHandler;
import dev.kaptan.api.engine.rest.write.UpdateFunction;
import dev.kaptan.api.engine.rest.write.WritePipeline;
import dev.kaptan.api.engine.rest.write.WriteResult;
import dev.kaptan.api.engine.rest.write.WriteScope;
import dev.kaptan.api.engine.rest.write.WriteTarget;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.DecodedObject;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource.ScalePaths;
import dev.kaptan.api.model.meta.ObjectMetaValidation;
import dev.kaptan.api.model.names.NameValidation;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.validation.Field;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Serves the {@code autoscaling/v1} Scale subresource of all scalable kinds. */
public final class ScaleSubresource {

    /** The replica count that a patch sees if a custom resource has none, as upstream. */
    private static final int UNSET = Integer.MIN_VALUE;

    private final Kind scaleKind;
    private final WritePipeline pipeline;
    private final ServerSideApplyHandler applying;
    private final ResponseEncoder encoder;
    private final boolean validatesMetadata;

    public ScaleSubresource(
            ServedResources resources,
            WritePipeline pipeline,
            ResponseEncoder encoder,
            Clock clock) {
        this.scaleKind =
                Objects.requireNonNull(resources.kinds().byKind("autoscaling", "v1", "Scale"));
        this.validatesMetadata = !resources.kinds().release().isAtLeast(KubernetesRelease.V1_37);
        this.pipeline = pipeline;
        this.applying = new ServerSideApplyHandler(pipeline, encoder, clock);
        this.encoder = encoder;
    }

    public ApiResponse serve(ServedResource resource, ScalePaths paths, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        WriteTarget target = WriteTarget.of(resource, request);
        var view = new ScaleView(paths, resource.kind().strategy().customSchema() != null);
        WriteResult result =
                switch (request.info().verb()) {
                    case "get" -> read(target, view);
                    case "update" -> replace(target, view, request);
                    case "patch" ->
                            ServerSideApplyHandler.isApplyRequest(request)
                                    ? apply(resource, view, request)
                                    : patch(target, view, request);
                    default -> throw ApiException.methodNotAllowed();
                };
        return encoder.object(200, scaleKind, view.of(result.object()), format, result.warnings());
    }

    private static WriteResult read(WriteTarget target, ScaleView view) {
        StoredObject stored = target.resource().read(target.key());
        if (stored == null) {
            throw target.notFound();
        }
        if (view.lacksReplicas(stored.object())) {
            throw ApiException.internalError(
                    new IllegalStateException(view.describeReplicas() + " does not exist"));
        }
        return new WriteResult(stored, false, List.of());
    }

    private WriteResult replace(WriteTarget target, ScaleView view, ApiRequest request) {
        DecodedObject desired = RequestBodyDecoder.object(scaleKind, request);
        return change(target, view, old -> desired);
    }

    private WriteResult patch(WriteTarget target, ScaleView view, ApiRequest request) {
        Patch patch = Patch.of(target.resource().kind(), request);
        return change(target, view, old -> patched(patch, view, old));
    }

    /**
     * Runs server-side apply on the parent object's replicas field, so that conflicts are checked
     * against its field managers.
     */
    private WriteResult apply(ServedResource resource, ScaleView view, ApiRequest request) {
        var applyConversion =
                new ServerSideApplyHandler.ApplyConversion(
                        scaleKind, scale -> configuration(resource.kind(), view, scale), view);
        return applying.apply(resource, request, WriteScope.MAIN, applyConversion);
    }

    private ObjectNode configuration(Kind kind, ScaleView view, ObjectNode scale) {
        // Checks for spec.replicas before decoding, because decoding drops a count of zero.
        boolean counts = Json.at(scale, "spec", "replicas").isNumber();
        ObjectNode checked = ObjectDecoder.check(scaleKind, scale, FieldValidation.IGNORE).object();
        ObjectNode config =
                Json.object().put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        for (String field : List.of("name", "namespace", "uid", "resourceVersion")) {
            if (MetadataFields.of(checked).has(field)) {
                MetadataFields.of(config).set(field, MetadataFields.of(checked).get(field));
            }
        }
        if (counts) {
            view.copyReplicas(checked, config);
        }
        return config;
    }

    /** Updates an object's replicas to the Scale that {@code desired} computes from it. */
    private WriteResult change(
            WriteTarget target, ScaleView view, Function<ObjectNode, DecodedObject> desired) {
        var warnings = new LinkedHashSet<String>();
        UnaryOperator<ObjectNode> change =
                old -> {
                    DecodedObject scale = desired.apply(old);
                    warnings.addAll(scale.warnings());
                    return scaled(target, view, old, scale.object());
                };
        WriteResult result =
                pipeline.write(
                        target, WriteScope.MAIN, view, UpdateFunction.ofExisting(target, change));
        warnings.addAll(result.warnings());
        return new WriteResult(result.stored(), false, List.copyOf(warnings));
    }

    private DecodedObject patched(Patch patch, ScaleView view, ObjectNode old) {
        ObjectNode scale = view.of(old);
        if (view.lacksReplicas(old)) {
            Json.ensureObject(scale, "spec").put("replicas", UNSET);
        }
        DecodedObject patched = patch.apply(scaleKind, scale);
        if (Json.at(patched.object(), "spec", "replicas").asLong(0) == UNSET) {
            throw ApiException.badRequest(view.describeReplicas() + " cannot be empty");
        }
        return patched;
    }

    private ObjectNode scaled(
            WriteTarget target, ScaleView view, ObjectNode old, ObjectNode scale) {
        RequestBodyDecoder.alignNamespace(scale, target);
        RequestBodyDecoder.requireName(scale, target);
        if (!view.custom() && validatesMetadata) {
            requireValidMetadata(scale);
        }
        ObjectNode scaled = old.deepCopy();
        ScaleView.copyPreconditions(scale, scaled);
        view.copyReplicas(scale, scaled);
        return scaled;
    }

    private static void requireValidMetadata(ObjectNode scale) {
        Field root = Field.of(scale);
        ObjectMetaValidation.validateCreate(root, true, NameValidation::dnsSubdomain);
        ObjectMetaValidation.requireQualifiedFinalizers(root);
        if (root.hasErrors()) {
            throw ApiException.invalid(
                    "autoscaling", "Scale", MetadataFields.name(scale), root.causes());
        }
    }
}
