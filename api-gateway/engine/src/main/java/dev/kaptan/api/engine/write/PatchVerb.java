package dev.kaptan.api.engine.write;

import dev.kaptan.api.engine.object.Meta;
import dev.kaptan.api.engine.output.OutputFormat;
import dev.kaptan.api.engine.output.ResponseEncoder;
import dev.kaptan.api.engine.request.ApiRequest;
import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.engine.resource.Resource;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** PATCH of an object or of its status. */
public final class PatchVerb {

    private final ApplyVerb applying;
    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;

    public PatchVerb(WritePipeline pipeline, ResponseEncoder encoder, Clock clock) {
        this.applying = new ApplyVerb(pipeline, encoder, clock);
        this.pipeline = pipeline;
        this.encoder = encoder;
    }

    public ApiResponse serve(Resource resource, ApiRequest request, Part part) {
        if (ApplyVerb.asked(request)) {
            return applying.serve(resource, request, part);
        }
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        if (!request.query().first("force").isEmpty()) {
            throw WriterName.invalid(
                    request,
                    "force",
                    "FieldValueForbidden",
                    "Forbidden: may not be specified for non-apply patch");
        }
        Target target = Target.of(resource, request);
        Patch patch = Patch.of(resource.kind(), request);
        var validation = Bodies.validation(request);
        Set<String> warnings = new LinkedHashSet<>();
        WriteResult result =
                pipeline.write(
                        target,
                        part,
                        Change.ofExisting(
                                target,
                                old -> {
                                    warnings.clear();
                                    return patched(target, patch, old, validation, warnings);
                                }));
        warnings.addAll(result.warnings());
        return encoder.object(200, resource.kind(), result.object(), format, List.copyOf(warnings));
    }

    private static ObjectNode patched(
            Target target,
            Patch patch,
            ObjectNode old,
            FieldValidation validation,
            Set<String> warnings) {
        var kind = target.resource().kind();
        ObjectNode result = patch.apply(old, kind.schema());
        var checked = ObjectDecoder.check(kind, result, validation);
        warnings.addAll(checked.warnings());
        ObjectNode object = checked.object();
        Bodies.alignNamespace(object, target);
        if (!Meta.name(object).equals(target.name())) {
            throw ApiException.badRequest(
                    "the name of the object (%s) does not match the name on the URL (%s)"
                            .formatted(Meta.name(object), target.name()));
        }
        return object;
    }
}
