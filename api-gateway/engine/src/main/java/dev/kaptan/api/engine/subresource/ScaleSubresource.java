package dev.kaptan.api.engine.subresource;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.engine.resource.Resources;
import dev.kaptan.api.engine.resource.Stored;
import dev.kaptan.api.engine.write.ApplyVerb;
import dev.kaptan.api.engine.write.Bodies;
import dev.kaptan.api.engine.write.Change;
import dev.kaptan.api.engine.write.Part;
import dev.kaptan.api.engine.write.Patch;
import dev.kaptan.api.engine.write.Target;
import dev.kaptan.api.engine.write.WritePipeline;
import dev.kaptan.api.engine.write.WriteResult;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.decode.ObjectDecoder.Decoded;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.Subresource.ScalePaths;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** {@code autoscaling/v1} Scale: the replicas of whatever has some. */
public final class ScaleSubresource {

    private final Kind scaleKind;
    private final WritePipeline pipeline;
    private final ApplyVerb applying;
    private final ResponseEncoder encoder;

    public ScaleSubresource(
            Resources resources, WritePipeline pipeline, ResponseEncoder encoder, Clock clock) {
        this.scaleKind =
                Objects.requireNonNull(resources.kinds().byKind("autoscaling", "v1", "Scale"));
        this.pipeline = pipeline;
        this.applying = new ApplyVerb(pipeline, encoder, clock);
        this.encoder = encoder;
    }

    public ApiResponse serve(Resource resource, ScalePaths paths, ApiRequest request) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        Target target = Target.of(resource, request);
        var view = new ScaleView(paths);
        WriteResult result =
                switch (request.info().verb()) {
                    case "get" -> read(target);
                    case "update" -> replace(target, view, request);
                    case "patch" ->
                            ApplyVerb.asked(request)
                                    ? apply(resource, view, request)
                                    : patch(target, view, request);
                    default -> throw ApiException.methodNotAllowed();
                };
        return encoder.object(200, scaleKind, view.of(result.object()), format, result.warnings());
    }

    private static WriteResult read(Target target) {
        Stored stored = target.resource().read(target.key());
        if (stored == null) {
            throw target.notFound();
        }
        return new WriteResult(stored, false, List.of());
    }

    private WriteResult replace(Target target, ScaleView view, ApiRequest request) {
        Decoded wanted = Bodies.object(scaleKind, request);
        return change(target, view, old -> wanted);
    }

    private WriteResult patch(Target target, ScaleView view, ApiRequest request) {
        Patch patch = Patch.of(target.resource().kind(), request);
        var validation = Bodies.validation(request);
        return change(
                target,
                view,
                old ->
                        ObjectDecoder.check(
                                scaleKind,
                                patch.apply(view.of(old), scaleKind.schema()),
                                validation));
    }

    /** The client owns the replicas of the object, so conflicts are found among its managers. */
    private WriteResult apply(Resource resource, ScaleView view, ApiRequest request) {
        var form =
                new ApplyVerb.Form(
                        scaleKind, scale -> configuration(resource.kind(), view, scale), view);
        return applying.apply(resource, request, Part.MAIN, form);
    }

    private ObjectNode configuration(Kind kind, ScaleView view, ObjectNode scale) {
        // Decoding drops zero replicas, which a configuration may well own.
        boolean counts = Json.at(scale, "spec", "replicas").isNumber();
        ObjectNode checked = ObjectDecoder.check(scaleKind, scale, FieldValidation.IGNORE).object();
        ObjectNode config =
                Json.object().put("kind", kind.kind()).put("apiVersion", kind.apiVersion());
        for (String field : List.of("name", "namespace", "uid", "resourceVersion")) {
            if (Meta.of(checked).has(field)) {
                Meta.of(config).set(field, Meta.of(checked).get(field));
            }
        }
        if (counts) {
            view.copyReplicas(checked, config);
        }
        return config;
    }

    /**
     * @param wanted the Scale that the client wants of an object
     */
    private WriteResult change(
            Target target, ScaleView view, Function<ObjectNode, Decoded> wanted) {
        var warnings = new LinkedHashSet<String>();
        UnaryOperator<ObjectNode> change =
                old -> {
                    Decoded scale = wanted.apply(old);
                    warnings.addAll(scale.warnings());
                    return scaled(target, view, old, scale.object());
                };
        WriteResult result =
                pipeline.write(target, Part.MAIN, view, Change.ofExisting(target, change));
        warnings.addAll(result.warnings());
        return new WriteResult(result.stored(), false, List.copyOf(warnings));
    }

    private static ObjectNode scaled(
            Target target, ScaleView view, ObjectNode old, ObjectNode scale) {
        Bodies.alignNamespace(scale, target);
        Bodies.alignName(scale, target);
        ObjectNode scaled = old.deepCopy();
        ScaleView.copyPreconditions(scale, scaled);
        view.copyReplicas(scale, scaled);
        return scaled;
    }
}
