package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.endpoints.output.OutputFormat.View;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Content;
import dev.kaptan.api.engine.endpoints.request.ApiResponse.Document;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.engine.storage.object.StoredJsonCodec;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.kind.ReadDecorator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Encodes objects, lists and other JSON documents in the negotiated format. */
public final class ResponseEncoder {

    private final Clock clock;

    public ResponseEncoder(Clock clock) {
        this.clock = clock;
    }

    /** Encodes an object from its JSON, which is sent unchanged if the format allows. */
    public Document object(Kind kind, byte[] json, OutputFormat format) {
        ReadDecorator decorator = kind.strategy().readDecorator();
        if (decorator != null && decorator.mayChange(json)) {
            return object(200, kind, Json.parseObject(json), format, List.of());
        }
        if (format.view() == View.OBJECT && format.syntax() == Syntax.JSON) {
            return document(200, Syntax.JSON, Content.of(json), List.of());
        }
        if (format.syntax() == Syntax.PROTOBUF) {
            return protobuf(200, kind, json, format, List.of());
        }
        return object(200, kind, Json.parseObject(json), format, List.of());
    }

    public Document object(
            int code, Kind kind, ObjectNode stored, OutputFormat format, List<String> warnings) {
        ReadDecorator decorator = format.subresource() ? null : kind.strategy().readDecorator();
        ObjectNode object = decorator == null ? stored : decorator.apply(stored);
        return format.syntax() == Syntax.PROTOBUF
                ? protobuf(code, kind, Json.bytes(object), format, warnings)
                : tree(code, viewed(kind, object, format), format, warnings);
    }

    private static Document protobuf(
            int code, Kind kind, byte[] json, OutputFormat format, List<String> warnings) {
        byte[] bytes = ProtobufResponses.form(kind, format.view()).encodeObject(json);
        return document(code, Syntax.PROTOBUF, Content.of(bytes), warnings);
    }

    private ObjectNode viewed(Kind kind, ObjectNode object, OutputFormat format) {
        return switch (format.view()) {
            case OBJECT -> object;
            case METADATA -> ObjectViews.partialMetadata(object);
            case TABLE ->
                    ObjectViews.table(
                            kind,
                            tableMetadata(object.path("metadata")),
                            List.of(object),
                            format.include(),
                            clock);
        };
    }

    private static ObjectNode tableMetadata(JsonNode metadata) {
        ObjectNode kept = Json.object();
        kept.put("resourceVersion", metadata.path("resourceVersion").asString(""));
        return kept;
    }

    /** Encodes a JSON document as it is, without converting it to a table or metadata view. */
    public static Document tree(
            int code, JsonNode tree, OutputFormat format, List<String> warnings) {
        byte[] bytes =
                switch (format.syntax()) {
                    case JSON -> Json.bytes(tree);
                    case YAML -> Yaml.bytes(tree);
                    case PROTOBUF -> ProtobufResponses.document(tree);
                };
        return document(code, format.syntax(), Content.of(bytes), warnings);
    }

    /**
     * Encodes a list.
     *
     * @param metadata the ListMeta: resourceVersion, continue, remainingItemCount
     */
    public Document list(
            Kind kind, List<CachedObject> stored, ObjectNode metadata, OutputFormat format) {
        List<CachedObject> objects =
                kind.strategy().readDecorator() == null
                        ? stored
                        : stored.stream().map(each -> decorated(kind, each)).toList();
        if (format.view() == View.OBJECT && format.syntax() == Syntax.JSON) {
            return document(
                    200, Syntax.JSON, CachedJsonListContent.of(kind, metadata, objects), List.of());
        }
        if (format.syntax() == Syntax.PROTOBUF) {
            var form = ProtobufResponses.form(kind, format.view());
            String listKind = ProtobufResponses.listKind(kind, format.view());
            var content =
                    new ProtobufResponses.ProtobufListContent(form, listKind, metadata, objects);
            return document(200, Syntax.PROTOBUF, content, List.of());
        }
        ObjectNode shell = emptyList(kind, metadata, format.view());
        if (objects.isEmpty()) {
            return tree(200, shell, format, List.of());
        }
        Function<CachedObject, ObjectNode> parse =
                format.view() == View.METADATA ? CachedObject::head : CachedObject::tree;
        var content =
                new TranscodedListContent(
                        shell, objects, parse.andThen(item(kind, format)), format.syntax());
        return document(200, format.syntax(), content, List.of());
    }

    static CachedObject decorated(Kind kind, CachedObject object) {
        ReadDecorator decorator = kind.strategy().readDecorator();
        return decorator == null || !decorator.mayChange(object.stored())
                ? object
                : object.withBytes(StoredJsonCodec.toStore(decorator.apply(object.tree())));
    }

    /** Encodes a list of computed objects that are not stored. */
    public Document computedList(Kind kind, List<ObjectNode> objects, OutputFormat format) {
        if (format.syntax() == Syntax.PROTOBUF) {
            byte[] bytes = ProtobufResponses.list(kind, format.view(), objects);
            return document(200, Syntax.PROTOBUF, Content.of(bytes), List.of());
        }
        ObjectNode list = emptyList(kind, Json.object(), format.view());
        ArrayNode items = list.withArray(format.view() == View.TABLE ? "rows" : "items");
        objects.stream().map(item(kind, format)).forEach(items::add);
        return tree(200, list, format, List.of());
    }

    /** Returns a list object with an empty items array as its last field. */
    private static ObjectNode emptyList(Kind kind, ObjectNode metadata, View view) {
        return switch (view) {
            case OBJECT -> list(kind.listKind(), kind.apiVersion(), metadata);
            case METADATA -> list("PartialObjectMetadataList", "meta.k8s.io/v1", metadata);
            case TABLE -> ObjectViews.emptyTable(kind, metadata);
        };
    }

    private UnaryOperator<ObjectNode> item(Kind kind, OutputFormat format) {
        return switch (format.view()) {
            case OBJECT -> object -> ObjectViews.listItem(kind, object);
            case METADATA -> ObjectViews::partialMetadata;
            case TABLE -> object -> ObjectViews.row(kind, object, format.include(), clock);
        };
    }

    private static ObjectNode list(String kind, String apiVersion, ObjectNode metadata) {
        ObjectNode list = Json.object();
        list.put("kind", kind).put("apiVersion", apiVersion).set("metadata", metadata);
        list.putArray("items");
        return list;
    }

    private static Document document(
            int code, Syntax syntax, Content content, List<String> warnings) {
        return new Document(code, syntax.mediaType(), content, warnings, Map.of());
    }
}
