package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.output.OutputFormat;
import dev.kaptan.api.engine.endpoints.output.ResponseEncoder;
import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.registry.ServedResource;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.apply.ApplyConflictException;
import dev.kaptan.api.model.apply.FieldManager;
import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.decode.FieldValidation;
import dev.kaptan.api.model.decode.ObjectDecoder;
import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.api.model.status.Status.Details;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Serves server-side apply (KEP-555): a PATCH whose body contains the fields that the client wants
 * to own.
 */
public final class ServerSideApplyHandler {

    static final String MEDIA_TYPE = "application/apply-patch+yaml";

    private final WritePipeline pipeline;
    private final ResponseEncoder encoder;
    private final Clock clock;

    public ServerSideApplyHandler(WritePipeline pipeline, ResponseEncoder encoder, Clock clock) {
        this.pipeline = pipeline;
        this.encoder = encoder;
        this.clock = clock;
    }

    public static boolean isApplyRequest(ApiRequest request) {
        return RequestBodyDecoder.mediaType(request.contentType()).equals(MEDIA_TYPE);
    }

    ApiResponse serve(ServedResource resource, ApiRequest request, WriteScope writeScope) {
        OutputFormat format = OutputFormat.negotiate(resource.kind(), request);
        var applyConversion =
                new ApplyConversion(
                        resource.kind(), UnaryOperator.identity(), AdmissionView.OBJECT);
        WriteResult result = apply(resource, request, writeScope, applyConversion);
        return encoder.object(
                result.code(), resource.kind(), result.object(), format, result.warnings());
    }

    /**
     * The kind that a client applies and how it maps to the stored object.
     *
     * @param conversion converts the applied configuration to the kind of the stored object
     */
    public record ApplyConversion(
            Kind kind, UnaryOperator<ObjectNode> conversion, AdmissionView view) {}

    public WriteResult apply(
            ServedResource resource,
            ApiRequest request,
            WriteScope writeScope,
            ApplyConversion applyConversion) {
        requireManager(request);
        WriteTarget target = WriteTarget.of(resource, request);
        FieldValidation validation = RequestBodyDecoder.validation(request);
        Yaml.ParsedYaml document = parse(request);
        ObjectNode config =
                applyConversion.conversion().apply(config(applyConversion.kind(), document.tree()));
        boolean force = request.query().flag("force");
        List<String> duplicates =
                validation == FieldValidation.IGNORE ? List.of() : document.duplicateKeys();
        List<String> forbidden = validation == FieldValidation.STRICT ? duplicates : List.of();
        var updateFunction = new ApplyChange(target, writeScope, config, force, forbidden);
        return WriteResult.afterWarnings(
                duplicates,
                () -> pipeline.write(target, writeScope, applyConversion.view(), updateFunction));
    }

    private static void requireManager(ApiRequest request) {
        if (request.query().first("fieldManager").isEmpty()) {
            throw FieldManagerName.invalid(
                    request,
                    "fieldManager",
                    "FieldValueRequired",
                    "Required value: is required for apply patch");
        }
    }

    private static ObjectNode config(Kind kind, JsonNode body) {
        if (!(body instanceof ObjectNode config)) {
            throw ApiException.badRequest(
                    "error decoding YAML: error unmarshaling JSON: while decoding JSON: json:"
                        + " cannot unmarshal array into Go value of type map[string]interface {}");
        }
        if (!kind.describes(config)) {
            String version = config.path("apiVersion").asString("");
            throw ApiException.badRequest(
                    "invalid object type: %s, Kind=%s"
                            .formatted(
                                    version.isEmpty() ? "/" : version,
                                    config.path("kind").asString("")));
        }

        if (Json.at(config, "metadata").hasNonNull("managedFields")) {
            throw ApiException.badRequest("metadata.managedFields must be nil");
        }
        MetadataFields.of(config).remove("managedFields");
        return config;
    }

    private static Yaml.ParsedYaml parse(ApiRequest request) {
        byte[] body = request.body().read();
        try {
            return body.length == 0
                    ? new Yaml.ParsedYaml(Json.object(), List.of())
                    : Yaml.read(body);
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest(
                    "error decoding YAML: error converting YAML to JSON: yaml: " + e.getMessage());
        }
    }

    /** Merges the applied configuration into the current object, or creates the object. */
    private final class ApplyChange implements UpdateFunction {
        private final WriteTarget target;
        private final FieldManager manager;
        private final ObjectNode config;
        private final boolean force;
        private final List<String> forbidden;

        /**
         * Creates the update function for one apply request.
         *
         * @param forbidden strict decoding errors; the request is rejected if there are any
         */
        ApplyChange(
                WriteTarget target,
                WriteScope writeScope,
                ObjectNode config,
                boolean force,
                List<String> forbidden) {
            this.forbidden = forbidden;
            this.target = target;
            this.manager = ManagedFieldsRecorder.manager(target, writeScope, clock);
            this.config = config;
            this.force = force;
        }

        @Override
        public ObjectNode apply(@Nullable ObjectNode old) {
            String uid = MetadataFields.uid(config);
            if (old == null && !uid.isEmpty()) {
                throw target.conflict(
                        "uid mismatch: the provided object specified uid %s, and no existing object was found"
                                .formatted(uid));
            }
            ObjectNode live = old == null ? emptyObject() : old;
            Kind kind = target.resource().kind();
            ObjectNode merged = merged(live);
            RequestBodyDecoder.alignNamespace(merged, target);
            RequestBodyDecoder.requireName(merged, target); // An existing object keeps its name.
            if (old != null) {
                SystemMetadataGuard.requireUnpatchedUid(target, merged, old);
            }
            if (!forbidden.isEmpty()) {
                throw ApiException.badRequest(
                        "error strict decoding YAML: error converting YAML to JSON: yaml: unmarshal"
                                + " errors:\n  "
                                + String.join("\n  ", forbidden));
            }
            CustomResourceSchema custom = kind.strategy().customSchema();
            if (custom == null) {
                return ObjectDecoder.check(kind, merged, FieldValidation.IGNORE).object();
            }
            // Keeps nulls, which must fail validation. The result shares nodes with the live
            // object.
            ObjectNode decoded = merged.deepCopy();
            try {
                GoValueNormalizer.normalizeNumbers(decoded);
            } catch (MalformedBodyException e) {
                throw ApiException.badRequest("error decoding YAML: " + e.getMessage());
            }
            custom.pruneUnknown(decoded);
            return decoded;
        }

        private ObjectNode emptyObject() {
            ObjectNode empty = Json.object();
            empty.set("apiVersion", config.path("apiVersion"));
            empty.set("kind", config.path("kind"));
            empty.putObject("metadata");
            target.resource().kind().normalizeEmptyFields(empty);
            return empty;
        }

        /**
         * As upstream, an apply fails while a field manager refers to a version that the CRD has
         * lost. An operator's migration must clean those up first.
         */
        private void requireKnownVersions(ObjectNode live) {
            var conversion = target.resource().kind().strategy().storageConversion();
            for (ObjectNode entry : Json.objectsAt(live, "metadata", "managedFields")) {
                String version = Json.text(entry, "apiVersion");
                if (conversion != null && conversion.lacks(version)) {
                    String text = "request to convert CR to an invalid group/version: " + version;
                    throw ApiException.of(new Status(Status.FAILURE, text, "", null, 500));
                }
            }
        }

        private ObjectNode merged(ObjectNode live) {
            requireKnownVersions(live);
            try {
                return manager.apply(live, config, force);
            } catch (ApplyConflictException e) {
                throw failure(409, "Conflict", e, new Details("", "", "", "", e.causes(), 0));
            } catch (IllegalArgumentException e) {
                throw notTyped(e);
            }
        }

        private ApiException notTyped(IllegalArgumentException e) {
            String text =
                    "failed to create typed patch object (%s/%s; %s, Kind=%s): %s"
                            .formatted(
                                    MetadataFields.namespace(config),
                                    MetadataFields.name(config),
                                    config.path("apiVersion")
                                            .asString()
                                            .replaceFirst("^v1$", "/v1"),
                                    config.path("kind").asString(),
                                    e.getMessage());
            return ApiException.of(new Status(Status.FAILURE, text, "", null, 500));
        }

        private static ApiException failure(
                int code, String reason, RuntimeException cause, Details details) {
            return ApiException.of(
                    new Status(
                            Status.FAILURE,
                            String.valueOf(cause.getMessage()),
                            reason,
                            details,
                            code));
        }

        @Override
        public boolean recordsFields() {
            return true;
        }
    }
}
