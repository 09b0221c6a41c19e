package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.protobuf.ProtobufDecoder;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Locale;

/** Converts request and response bodies of any encoding to JSON for the audit log. */
final class AuditBodyDecoder {

    /** Larger responses, mostly lists, are omitted so that reads cannot fill the disk. */
    private static final int MAX_RESPONSE_BYTES = 3 * 1024 * 1024;

    private AuditBodyDecoder() {}

    static @Nullable JsonNode decode(ApiResponse.Document document, RequestInfo info) {
        try {
            if (document.content().length() > MAX_RESPONSE_BYTES) {
                return null;
            }
            var bytes = new ByteArrayOutputStream();
            document.content().writeTo(bytes);
            boolean list = info.verb().equals("list");
            return decode(bytes.toByteArray(), document.contentType(), info, list);
        } catch (IOException e) {
            return null;
        }
    }

    /** Converts a body to JSON, or returns null if it cannot be decoded. */
    static @Nullable JsonNode decode(
            byte[] body, String contentType, RequestInfo info, boolean list) {
        String type = contentType.toLowerCase(Locale.ROOT);
        try {
            if (type.contains("protobuf")) {
                return protobuf(body, info, list);
            }
            return type.contains("yaml") ? Yaml.parse(body) : Json.parse(body);
        } catch (MalformedBodyException e) {
            return null;
        }
    }

    /**
     * Decodes a protobuf body. Returns null for lists and for subresources other than status,
     * because their message type differs from the resource's.
     */
    private static @Nullable JsonNode protobuf(byte[] body, RequestInfo info, boolean list) {
        var kind =
                BuiltInKinds.kinds()
                        .byResource(info.apiGroup(), info.apiVersion(), info.resource());
        boolean own = info.subresource().isEmpty() || info.subresource().equals("status");
        return kind == null || list || !own || !kind.isTyped()
                ? null
                : ProtobufDecoder.read(kind.schema().definition(), body);
    }
}
