package dev.kaptan.api.model.openapi;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.io.ByteArrayOutputStream;
import java.util.List;

/** Concatenates the fragments of an OpenAPI document. */
final class FragmentJoiner {

    private FragmentJoiner() {}

    static byte[] bytes(List<OpenApiFragment> document) {
        var out = new ByteArrayOutputStream();
        document.forEach(fragment -> out.writeBytes(fragment.bytes().get()));
        return out.toByteArray();
    }

    static ObjectNode tree(List<OpenApiFragment> document) {
        return Json.parseObject(bytes(document));
    }
}
