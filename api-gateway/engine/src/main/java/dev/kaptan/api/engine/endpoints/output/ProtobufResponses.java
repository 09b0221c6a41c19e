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

/** Encodes responses for clients that prefer protobuf. */
final class ProtobufResponses {

    private ProtobufResponses() {}

    /** Returns the protobuf encoder for a kind. Custom resources support only the metadata view. */
    static ProtobufEncoder form(Kind kind, View view) {
        return view == View.METADATA
                ? ProtobufEncoder.METADATA
                : new ProtobufEncoder(kind.apiVersion(), kind.kind(), kind.definition());
    }

    /**
     * Encodes a document that declares its own kind.
     *
     * @throws ApiException NotAcceptable if the kind is not built in
     */
    static byte[] document(JsonNode tree) {
        String apiVersion = tree.path("apiVersion").asString("");
        String name = tree.path("kind").asString("");
        Kind kind = BuiltInKinds.kinds().byApiVersion(apiVersion, name);
        if (kind == null) {
            throw ApiException.notAcceptable(
                    List.of(Syntax.JSON.mediaType(), Syntax.YAML.mediaType()));
        }
        return form(kind, View.OBJECT).encodeObject(Json.bytes(tree));
    }

    static String listKind(Kind kind, View view) {
        return view == View.METADATA ? ProtobufEncoder.METADATA.kind() + "List" : kind.listKind();
    }

    /** Encodes a short list of computed objects that are not stored. */
    static byte[] list(Kind kind, View view, List<ObjectNode> objects) {
        var form = form(kind, view);
        var items = form.new ListItemEncoder();
        var encoded = objects.stream().map(each -> items.next(Json.bytes(each))).toList();
        var all = new ByteArrayOutputStream();
        all.writeBytes(
                form.encodeListHeader(listKind(kind, view), Json.bytes(Json.object()), encoded));
        encoded.forEach(all::writeBytes);
        return all.toByteArray();
    }

    /**
     * A protobuf list response. Its items are encoded up front from their stored bytes, because the
     * total length precedes the first item.
     */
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
        List<byte[]> encode() {
            var items = form.new ListItemEncoder();
            var encoded = new ArrayList<byte[]>();
            forEachObject(object -> encoded.add(items.next(object.json().bytes())));
            encoded.addFirst(form.encodeListHeader(listKind, Json.bytes(metadata), encoded));
            return encoded;
        }
    }
}
