package dev.kaptan.api.engine.extension.crd;

import dev.kaptan.api.model.custom.CustomResourceSchema;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.SelectableField;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.kind.Subresource.ScalePaths;
import dev.kaptan.api.model.rule.ValidationRuleCompiler;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Creates one kind for each served version of a CRD. */
final class CrdKindFactory {

    private static final List<String> VERBS =
            List.of(
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "create",
                    "update",
                    "watch");
    private static final KubeVersionComparator ORDER = new KubeVersionComparator();
    private static final List<String> SUBRESOURCE_VERBS = List.of("get", "patch", "update");

    private final ValidationRuleCompiler compiler;
    private final Function<Crd, CustomResourceConverter> conversions;

    CrdKindFactory(
            ValidationRuleCompiler compiler, Function<Crd, CustomResourceConverter> conversions) {
        this.compiler = compiler;
        this.conversions = conversions;
    }

    /**
     * Returns the kinds of the served versions.
     *
     * @throws IllegalArgumentException or another RuntimeException if the CRD cannot be served
     */
    List<Kind> of(Crd crd) {
        return of(crd, version -> version.path("served").asBoolean(false));
    }

    /** Returns the kind of the storage version, whether or not it is served. */
    Kind stored(Crd crd) {
        return of(crd, version -> version.path("storage").asBoolean(false)).getFirst();
    }

    private List<Kind> of(Crd crd, Predicate<ObjectNode> desired) {
        Map<String, CustomResourceSchema> rules = new HashMap<>();
        String storage = "";
        for (ObjectNode version : crd.versions()) {
            String apiVersion = crd.group() + "/" + name(version);
            rules.put(apiVersion, CrdSchema.of(version).compile(compiler));
            storage = version.path("storage").asBoolean(false) ? apiVersion : storage;
        }
        if (storage.isEmpty() || crd.plural().isEmpty()) {
            throw new IllegalArgumentException("it has no storage version or no name");
        }
        var versions = new CrdVersions(crd.group(), storage, rules, conversions.apply(crd));
        var kinds = new VersionKinds(crd, versions);
        return crd.versions().stream()
                .filter(desired)
                .map(version -> kinds.apply(crd.group() + "/" + name(version)))
                .toList();
    }

    /** Builds the kind of each version on first use, since most unserved ones are never needed. */
    private static final class VersionKinds implements Function<String, Kind> {
        private final Crd crd;
        private final CrdVersions versions;
        private final Map<String, Kind> built = new ConcurrentHashMap<>();

        VersionKinds(Crd crd, CrdVersions versions) {
            this.crd = crd;
            this.versions = versions;
        }

        @Override
        public Kind apply(String apiVersion) {
            return built.computeIfAbsent(
                    apiVersion,
                    absent ->
                            crd.versions().stream()
                                    .filter(version -> apiVersion.endsWith("/" + name(version)))
                                    .map(version -> kind(crd, version, versions, this))
                                    .findFirst()
                                    .orElseThrow());
        }
    }

    private static String name(ObjectNode version) {
        return version.path("name").asString("");
    }

    private static Kind kind(
            Crd crd, ObjectNode version, CrdVersions versions, VersionKinds kinds) {
        String group = crd.group();
        String name = name(version);
        String apiVersion = group + "/" + name;
        ObjectNode names = (ObjectNode) crd.acceptedNames();
        var schema = CrdSchema.of(version);
        var definitions = new CrdOpenApiSchemas(group, name, names, schema.json());
        var strategy =
                new CustomResourceStrategy(
                        new CustomResourceStorageConversion(versions, apiVersion, kinds),
                        versions.rulesOf(apiVersion),
                        version.path("subresources"),
                        deprecation(crd, version),
                        definitions);
        return new Kind(
                group,
                name,
                crd.kind(),
                crd.plural(),
                names.path("singular").asString(""),
                Json.strings(names.path("shortNames")),
                Json.strings(names.path("categories")),
                crd.namespaced(),
                names.path("listKind").asString(crd.kind() + "List"),
                VERBS,
                group + "/" + crd.plural(),
                false,
                subresources(crd, version),
                CrdPrinterColumns.of(version),
                selectableFields(crd, version),
                schema.applySchema(definitions),
                definitions.name(),
                strategy);
    }

    /** Returns the CRD's deprecation warning, or a default one that names the preferred version. */
    private static String deprecation(Crd crd, ObjectNode version) {
        if (!version.path("deprecated").asBoolean(false)) {
            return "";
        }
        String given = version.path("deprecationWarning").asString("");
        if (!given.isEmpty()) {
            return given;
        }
        String text = "%s/%s %s is deprecated".formatted(crd.group(), name(version), crd.kind());
        return crd.versions().stream()
                .filter(other -> other.path("served").asBoolean(false))
                .filter(other -> !other.path("deprecated").asBoolean(false))
                .map(CrdKindFactory::name)
                .filter(other -> ORDER.compare(other, name(version)) < 0)
                .min(ORDER)
                .map(other -> text + "; use %s/%s %s".formatted(crd.group(), other, crd.kind()))
                .orElse(text);
    }

    private static List<Subresource> subresources(Crd crd, ObjectNode version) {
        var all = new ArrayList<Subresource>();
        JsonNode declared = version.path("subresources");
        if (declared.has("status")) {
            all.add(
                    new Subresource(
                            "status",
                            crd.group(),
                            name(version),
                            crd.kind(),
                            SUBRESOURCE_VERBS,
                            null));
        }
        if (declared.path("scale") instanceof ObjectNode scale) {
            var paths =
                    new ScalePaths(
                            path(scale, "specReplicasPath"),
                            path(scale, "statusReplicasPath"),
                            path(scale, "labelSelectorPath"));
            all.add(
                    new Subresource(
                            "scale", "autoscaling", "v1", "Scale", SUBRESOURCE_VERBS, paths));
        }
        return all;
    }

    /** Returns a simple JSONPath field, such as {@code .spec.replicas}, without the first dot. */
    private static String path(ObjectNode json, String field) {
        String path = json.path(field).asString("");
        return path.startsWith(".") ? path.substring(1) : path;
    }

    private static List<SelectableField> selectableFields(Crd crd, ObjectNode version) {
        var fields = new ArrayList<SelectableField>();
        fields.add(field("metadata.name"));
        if (crd.namespaced()) {
            fields.add(field("metadata.namespace"));
        }
        Json.objectsAt(version, "selectableFields")
                .forEach(each -> fields.add(field(path(each, "jsonPath"))));
        return fields;
    }

    private static SelectableField field(String path) {
        return new SelectableField(path, List.of(path), "");
    }
}
