package dev.kaptan.api.engine.endpoints.request;

import dev.kaptan.api.model.builtin.BetaKind;
import dev.kaptan.api.model.builtin.BuiltInKinds;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.api.model.protobuf.ProtobufDecoder;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;

import java.util.Locale;
import java.util.function.Supplier;

/**
 * Converts bodies of any encoding to JSON for observers, such as the audit log. The result is null
 * if a body cannot be decoded. That includes protobuf for lists and for subresources other than
 * status, whose message type differs from the resource's.
 */
public final class BodyInspector {

    private static final String DELETE_OPTIONS =
            "io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions";

    private BodyInspector() {}

    public static @Nullable JsonNode request(byte[] body, String contentType, RequestInfo info) {
        return decode(
                body,
                contentType,
                () -> info.verb().startsWith("delete") ? DELETE_OPTIONS : definition(info));
    }

    public static @Nullable JsonNode response(byte[] body, String contentType, RequestInfo info) {
        return decode(
                body, contentType, () -> info.verb().equals("list") ? null : definition(info));
    }

    private static @Nullable JsonNode decode(
            byte[] body, String contentType, Supplier<@Nullable String> message) {
        var type = contentType.toLowerCase(Locale.ROOT);
        try {
            if (type.contains("protobuf")) {
                var definition = message.get();
                return definition == null ? null : ProtobufDecoder.read(definition, body);
            }
            return type.contains("yaml") ? Yaml.parse(body) : Json.parse(body);
        } catch (MalformedBodyException e) {
            return null;
        }
    }

    private static @Nullable String definition(RequestInfo info) {
        var kind =
                BuiltInKinds.kinds()
                        .byResource(info.apiGroup(), info.apiVersion(), info.resource());
        if (!info.subresource().isEmpty() && !info.subresource().equals("status")) {
            return null;
        }
        return kind == null
                ? BetaKind.definition(info.apiGroup(), info.apiVersion(), info.resource())
                : kind.definition();
    }
}
