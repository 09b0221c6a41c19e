package dev.kaptan.api.engine.endpoints.output;

import dev.kaptan.api.engine.endpoints.output.OutputFormat.Syntax;
import dev.kaptan.api.engine.endpoints.output.OutputFormat.View;
import dev.kaptan.api.engine.storage.cache.CachedObject;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.kind.Kind;
import dev.kaptan.api.model.protobuf.ProtobufEncoder;
import dev.kaptan.api.model.status.ApiException;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** Answers to clients that prefer protobuf. */
final class ProtobufResponses {

    private ProtobufResponses() {}

    /** How objects of a kind are written; those of custom kinds show their metadata alone. */
    static ProtobufEncoder form(Kind kind, View view) {
        return view == View.METADATA
                ? ProtobufEncoder.METADATA
                : new ProtobufEncoder(kind.apiVersion(), kind.kind(), kind.definition());
    }

    /**
     * A document that says of which kind it is.
     *
     * @throws ApiException NotAcceptable where it is of no built-in kind
     */
    static byte[] document(JsonNode tree) {
        String apiVersion = tree.path("apiVersion").asString("");
        String name = tree.path("kind").asString("");
        Kind kind = BuiltInKinds.kinds().byApiVersion(apiVersion, name);
        if (kind == null) {
            throw ApiException.notAcceptable(
                    List.of(Syntax.JSON.mediaType(), Syntax.YAML.mediaType()));
        }
        return form(kind, View.OBJECT).object(Json.bytes(tree));
    }

    static String listKind(Kind kind, View view) {
        return view == View.METADATA ? ProtobufEncoder.METADATA.kind() + "List" : kind.listKind();
    }

    /** A short list of objects that are not stored. */
    static byte[] list(Kind kind, View view, List<ObjectNode> objects) {
        var form = form(kind, view);
        var items = form.new ListItemEncoder();
        var made = objects.stream().map(each -> items.next(Json.bytes(each))).toList();
        var all = new ByteArrayOutputStream();
        all.writeBytes(form.list(listKind(kind, view), Json.bytes(Json.object()), made));
        made.forEach(all::writeBytes);
        return all.toByteArray();
    }

    /** A list, each item made from its stored bytes. The length of all stands before the first. */
    static final class ProtobufListContent extends LazyListContent {

        private final ProtobufEncoder form;
        private final String listKind;
        private final ObjectNode metadata;

        ProtobufListContent(
                ProtobufEncoder form,
                String listKind,
                ObjectNode metadata,
                List<CachedObject> objects) {
            super(objects);
            this.form = form;
            this.listKind = listKind;
            this.metadata = metadata;
        }

        @Override
        List<byte[]> make() {
            var items = form.new ListItemEncoder();
            var made = new ArrayList<byte[]>();
            forEachObject(object -> made.add(items.next(object.json().bytes())));
            made.addFirst(form.list(listKind, Json.bytes(metadata), made));
            return made;
        }
    }
}
