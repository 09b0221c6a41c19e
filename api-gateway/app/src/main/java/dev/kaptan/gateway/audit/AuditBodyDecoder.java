package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.BodyInspector;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.io.ByteArrayOutputStream;
import java.io.IOException;

/** Converts response bodies of any encoding to JSON for the audit log. */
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
            return BodyInspector.response(bytes.toByteArray(), document.contentType(), info);
        } catch (IOException e) {
            return null;
        }
    }
}
