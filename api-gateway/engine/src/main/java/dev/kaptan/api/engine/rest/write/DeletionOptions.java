package dev.kaptan.api.engine.rest.write;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.engine.registry.StoredObject;
import dev.kaptan.api.engine.storage.object.MetadataFields;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy.PropagationPolicy;
import dev.kaptan.api.model.protobuf.ProtobufDecoder;
import dev.kaptan.api.model.release.FeatureGate;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.api.model.status.Status.Cause;
import dev.kaptan.api.model.validation.Field;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The {@code DeleteOptions} of a request, from its body or else from its query.
 *
 * @param gracePeriodSeconds null if unset
 * @param propagation null if unset
 * @param uid the UID precondition; empty for none
 * @param resourceVersion the resourceVersion precondition; empty for none
 * @param unsafe {@code ignoreStoreReadErrorWithClusterBreakingPotential}
 */
public record DeletionOptions(
        @Nullable Long gracePeriodSeconds,
        @Nullable PropagationPolicy propagation,
        @Nullable Boolean orphanDependents,
        String uid,
        String resourceVersion,
        boolean dryRun,
        boolean unsafe) {

    private static final String UNSAFE = "ignoreStoreReadErrorWithClusterBreakingPotential";

    private static final String DEFINITION = "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions";

    /** Options with all fields unset. */
    public static final DeletionOptions NONE =
            new DeletionOptions(null, null, null, "", "", false, false);

    /**
     * Parses and validates the options of a delete request.
     *
     * @throws ApiException BadRequest or Invalid, with upstream's messages
     */
    public static DeletionOptions of(ApiRequest request, KubernetesRelease release) {
        byte[] body = request.body().read();
        JsonNode tree = body.length == 0 ? fromQuery(request.query()) : parse(request, body);
        boolean unsafe =
                release.enables(FeatureGate.ALLOW_UNSAFE_MALFORMED_OBJECT_DELETION)
                        && tree.path(UNSAFE).asBoolean(false);
        DeletionOptions options = of(tree, request.query(), unsafe);
        options.validate();
        if (unsafe) {
            options.validateUnsafe(request.info().name().isEmpty());
        }
        return options;
    }

    /** Parses options that are embedded in another request body. */
    public static DeletionOptions of(JsonNode tree, boolean dryRun) {
        DeletionOptions options = of(tree, QueryParameters.NONE, false);
        options.validate();
        return dryRun ? options.asDryRun() : options;
    }

    /**
     * Checks the preconditions against the stored object.
     *
     * @throws ApiException Conflict if the UID or resourceVersion precondition fails
     */
    public void requirePreconditions(WriteTarget target, StoredObject object) {
        String found = MetadataFields.uid(object.object());
        if (!uid.isEmpty() && !uid.equals(found)) {
            throw target.conflict(
                    "Precondition failed: UID in precondition: %s, UID in object meta: %s"
                            .formatted(uid, found));
        }
        String revision = Long.toString(object.revision());
        if (!resourceVersion.isEmpty() && !resourceVersion.equals(revision)) {
            throw target.conflict(
                    "Precondition failed: ResourceVersion in precondition: %s, ResourceVersion in object meta: %s"
                            .formatted(resourceVersion, revision));
        }
    }

    /**
     * Returns the options for deleting an object that the server itself has just updated. Any
     * resourceVersion precondition is moved to the new revision.
     */
    public DeletionOptions after(StoredObject change) {
        return resourceVersion.isEmpty()
                ? this
                : new DeletionOptions(
                        gracePeriodSeconds,
                        propagation,
                        orphanDependents,
                        uid,
                        Long.toString(change.revision()),
                        dryRun,
                        unsafe);
    }

    /** Returns the kind's warnings about its default propagation policy, if that applies. */
    List<String> warnings(Kind kind) {
        return propagation == null && orphanDependents == null
                ? kind.strategy().defaultPropagationWarnings()
                : List.of();
    }

    /** Returns the JSON form that upstream sends to webhooks. */
    ObjectNode toJson() {
        ObjectNode json = WriteOptions.ofKind("DeleteOptions");
        if (gracePeriodSeconds != null) {
            json.put("gracePeriodSeconds", gracePeriodSeconds);
        }
        for (var precondition : Map.of("uid", uid, "resourceVersion", resourceVersion).entrySet()) {
            if (!precondition.getValue().isEmpty()) {
                Json.ensureObject(json, "preconditions")
                        .put(precondition.getKey(), precondition.getValue());
            }
        }
        if (orphanDependents != null) {
            json.put("orphanDependents", orphanDependents);
        }
        if (propagation != null) {
            String name = propagation.name();
            json.put(
                    "propagationPolicy",
                    name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT));
        }
        if (dryRun) {
            json.putArray("dryRun").add("All");
        }
        if (unsafe) {
            json.put(UNSAFE, true);
        }
        return json;
    }

    private DeletionOptions asDryRun() {
        return new DeletionOptions(
                gracePeriodSeconds,
                propagation,
                orphanDependents,
                uid,
                resourceVersion,
                true,
                unsafe);
    }

    private static JsonNode parse(ApiRequest request, byte[] body) {
        try {
            return switch (RequestBodyDecoder.format(request.contentType())) {
                case JSON -> Json.parse(body);
                case YAML -> Yaml.parse(body);
                case PROTOBUF -> ProtobufDecoder.read(DEFINITION, body);
            };
        } catch (MalformedBodyException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private static ObjectNode fromQuery(QueryParameters query) {
        ObjectNode options = Json.object();
        options.put("gracePeriodSeconds", query.number("gracePeriodSeconds"));
        if (query.has("propagationPolicy")) {
            options.put("propagationPolicy", query.first("propagationPolicy"));
        }
        if (query.has("orphanDependents")) {
            options.put("orphanDependents", query.flag("orphanDependents"));
        }
        options.put(UNSAFE, query.flag(UNSAFE));
        options.putObject("preconditions")
                .put("uid", query.first("uid"))
                .put("resourceVersion", query.first("resourceVersion"));
        return options;
    }

    private static DeletionOptions of(JsonNode tree, QueryParameters query, boolean unsafe) {
        var dryRun = new ArrayList<>(query.all("dryRun"));
        tree.path("dryRun").forEach(value -> dryRun.add(value.asString("")));
        String orphan = tree.path("orphanDependents").asString("");
        return new DeletionOptions(
                seconds(tree.path("gracePeriodSeconds")),
                tree.hasNonNull("propagationPolicy")
                        ? propagation(tree.get("propagationPolicy").asString(""))
                        : null,
                orphan.isEmpty() ? null : orphan.equals("true"),
                Json.text(tree, "preconditions", "uid"),
                Json.text(tree, "preconditions", "resourceVersion"),
                WriteTarget.dryRun(dryRun),
                unsafe);
    }

    private static @Nullable Long seconds(JsonNode value) {
        String text = value.asString("");
        if (text.isEmpty()) {
            return null;
        }
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw ApiException.badRequest(
                    "strconv.ParseInt: parsing \"" + text + "\": invalid syntax");
        }
    }

    private static PropagationPolicy propagation(String policy) {
        return switch (policy) {
            case "Orphan" -> PropagationPolicy.ORPHAN;
            case "Background" -> PropagationPolicy.BACKGROUND;
            case "Foreground" -> PropagationPolicy.FOREGROUND;
            default ->
                    throw invalid(
                            "propagationPolicy",
                            "Unsupported value: \"%s\": supported values: \"Foreground\", \"Background\", \"Orphan\", \"nil\""
                                    .formatted(policy));
        };
    }

    private void validate() {
        if (propagation != null && orphanDependents != null) {
            throw invalid(
                    "propagationPolicy",
                    "Invalid value: \"%s\": orphanDependents and deletionPropagation cannot be both set"
                            .formatted(propagation));
        }
    }

    private void validateUnsafe(boolean ofCollection) {
        Field option = Field.of(toJson()).get(UNSAFE);
        option.invalidIf(propagation != null, "cannot be set together with .propagationPolicy");
        option.invalidIf(orphanDependents != null, "cannot be set together with .orphanDependents");
        option.invalidIf(
                gracePeriodSeconds != null, "cannot be set together with .gracePeriodSeconds");
        option.invalidIf(
                !uid.isEmpty() || !resourceVersion.isEmpty(),
                "cannot be set together with .preconditions");
        option.invalidIf(
                ofCollection && !option.hasErrors(),
                "is not allowed with DELETECOLLECTION, try again after removing the option");
        if (option.hasErrors()) {
            throw ApiException.invalid("meta.k8s.io", "DeleteOptions", "", option.causes());
        }
    }

    private static ApiException invalid(String field, String message) {
        return ApiException.invalid(
                "meta.k8s.io",
                "DeleteOptions",
                "",
                List.of(new Cause("FieldValueInvalid", message, field)));
    }

    /**
     * Returns the effective propagation policy. The client's choice comes first, then the object's
     * finalizers, then the kind's default (upstream's {@code
     * deletionFinalizersForGarbageCollection}).
     */
    PropagationPolicy propagation(List<String> finalizers, PropagationPolicy otherwise) {
        if (orphanDependents != null) {
            return orphanDependents ? PropagationPolicy.ORPHAN : PropagationPolicy.BACKGROUND;
        }
        if (propagation != null) {
            return propagation;
        }
        if (finalizers.contains(ObjectDeleter.ORPHAN)) {
            return PropagationPolicy.ORPHAN;
        }
        return finalizers.contains(ObjectDeleter.FOREGROUND)
                ? PropagationPolicy.FOREGROUND
                : otherwise;
    }
}
