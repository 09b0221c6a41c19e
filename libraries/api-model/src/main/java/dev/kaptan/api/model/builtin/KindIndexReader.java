package dev.kaptan.api.model.builtin;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.ImmutableFieldsStrategy;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.KindStrategy;
import dev.kaptan.api.model.kind.PrinterColumn;
import dev.kaptan.api.model.kind.PrinterColumn.CellSource;
import dev.kaptan.api.model.kind.SelectableField;
import dev.kaptan.api.model.kind.Subresource;
import dev.kaptan.api.model.kind.Subresource.ScalePaths;
import dev.kaptan.api.model.release.KubernetesRelease;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Reads kinds from {@code kinds.json}, which the build compiles from the kind declarations. */
final class KindIndexReader {

    private static final List<String> ALL_VERBS =
            List.of(
                    "create",
                    "delete",
                    "deletecollection",
                    "get",
                    "list",
                    "patch",
                    "update",
                    "watch");
    private static final List<String> SUBRESOURCE_VERBS = List.of("get", "patch", "update");

    private KindIndexReader() {}

    static Kind read(JsonNode json, KubernetesRelease release) {
        String name = json.path("kind").asString();
        boolean namespaced = json.path("scope").asString("").equals("Namespaced");
        String definition = json.path("definition").asString();
        return new Kind(
                json.path("group").asString(""),
                json.path("version").asString(),
                name,
                json.path("plural").asString(""),
                json.path("singular").asString(""),
                strings(json.path("shortNames")),
                strings(json.path("categories")),
                namespaced,
                name + "List",
                json.has("verbs") ? strings(json.path("verbs")) : ALL_VERBS,
                json.path("storage").asString(""),
                json.path("showsDeleted").asBoolean(false),
                subresources(json, release),
                json.path("columns")
                        .valueStream()
                        .filter(each -> isIn(release, each))
                        .map(KindIndexReader::column)
                        .toList(),
                selectableFields(json, namespaced, release),
                OpenApiDefinitions.reader(release)
                        .read(JsonNodeFactory.instance.objectNode().put("$ref", definition)),
                definition,
                strategy(json, release));
    }

    /** Reads a beta version from the declaration of its stable kind. */
    static Kind read(JsonNode json, KubernetesRelease release, BetaKind beta, Kind stable) {
        var declaration =
                ((ObjectNode) json)
                        .deepCopy()
                        .put("version", beta.version())
                        .put("definition", BetaSchemas.name(stable.definition(), beta.version()));
        return read(declaration, release)
                .with(
                        new BetaStrategy(
                                stable,
                                new BetaConversion(beta.group(), beta.version()),
                                beta.deprecationWarning(stable.kind(), release)));
    }

    /** A column, field or subresource may name its first release, or the first that lacks it. */
    private static boolean isIn(KubernetesRelease release, JsonNode part) {
        return (!part.has("since")
                        || release.isAtLeast(KubernetesRelease.parse(Json.text(part, "since"))))
                && !(part.has("removed")
                        && release.isAtLeast(KubernetesRelease.parse(Json.text(part, "removed"))));
    }

    /** Creates the strategy from the declaration's {@code immutable} or {@code strategy} field. */
    private static KindStrategy strategy(JsonNode json, KubernetesRelease release) {
        return json.has("immutable")
                ? new ImmutableFieldsStrategy(
                        strings(json.path("immutable")),
                        json.path("unconditionalUpdate").asBoolean(true))
                : KindStrategyFactory.named(json.path("strategy").asString(""), release);
    }

    private static List<Subresource> subresources(JsonNode kind, KubernetesRelease release) {
        var all = new ArrayList<Subresource>();
        for (Map.Entry<String, JsonNode> entry : kind.path("subresources").properties()) {
            if (isIn(release, entry.getValue())) {
                all.add(subresource(kind, entry.getKey(), entry.getValue()));
            }
        }
        return all;
    }

    private static Subresource subresource(JsonNode kind, String name, JsonNode json) {
        boolean scale = name.equals("scale");
        boolean ownKind = !json.has("kind") && !scale;
        String group = scale ? "autoscaling" : json.path("group").asString("");
        String version = scale ? "v1" : json.path("version").asString("v1");
        return new Subresource(
                name,
                ownKind ? kind.path("group").asString("") : group,
                ownKind ? kind.path("version").asString() : version,
                scale ? "Scale" : json.path("kind").asString(kind.path("kind").asString()),
                json.has("verbs") ? strings(json.path("verbs")) : SUBRESOURCE_VERBS,
                scalePaths(json, scale));
    }

    private static @Nullable ScalePaths scalePaths(JsonNode json, boolean scale) {
        return scale
                ? new ScalePaths(
                        json.path("replicas").asString(),
                        json.path("current").asString(),
                        json.path("selector").asString(""))
                : null;
    }

    private static PrinterColumn column(JsonNode json) {
        CellSource source =
                json.has("computed")
                        ? new CellSource.ComputedValue(json.path("computed").asString())
                        : new CellSource.BuiltInPath(
                                json.path("path").asString(), json.get("otherwise"));
        return new PrinterColumn(
                json.path("name").asString(),
                json.path("type").asString("string"),
                json.path("format").asString(""),
                json.path("description").asString(""),
                json.path("priority").asInt(0),
                source);
    }

    private static List<SelectableField> selectableFields(
            JsonNode json, boolean namespaced, KubernetesRelease release) {
        var fields = new ArrayList<SelectableField>();
        fields.add(new SelectableField("metadata.name", List.of("metadata.name"), ""));
        if (namespaced) {
            fields.add(
                    new SelectableField("metadata.namespace", List.of("metadata.namespace"), ""));
        }
        for (JsonNode field : json.path("selectableFields")) {
            if (!isIn(release, field)) {
                continue;
            }
            String label = field.path("label").asString();
            fields.add(
                    new SelectableField(
                            label,
                            field.has("paths") ? strings(field.path("paths")) : List.of(label),
                            field.path("otherwise").asString("")));
        }
        return fields;
    }

    private static List<String> strings(JsonNode array) {
        return array.valueStream().map(JsonNode::asString).toList();
    }
}
