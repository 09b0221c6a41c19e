package dev.kaptan.differential.crd;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.differential.ApiClient;
import dev.kaptan.differential.Request;
import dev.kaptan.differential.Response;

import tools.jackson.databind.JsonNode;

import java.util.List;

/**
 * Sends the requests of {@code responses.yaml}: those whose response is not the stored object, and
 * those for paths that are not served.
 */
final class ResponseSuite implements CrdSuite {

    private final JsonNode file = TestCrd.resource("responses.yaml");

    @Override
    public String name() {
        return "crd response";
    }

    @Override
    public void prepare(ApiClient server) {
        for (JsonNode step : file.required("setup")) {
            if (step.get(0).asString().equals("get")) {
                server.awaitSuccess(step.get(1).asString());
            } else {
                server.send(request(step)).orThrow();
            }
        }
    }

    @Override
    public List<CrdCase> cases() {
        return file.required("requests")
                .valueStream()
                .map(each -> new CrdCase(each.toString(), request(each), ResponseSuite::view, true))
                .toList();
    }

    private static Request request(JsonNode step) {
        var path = step.get(1).asString();
        return switch (step.get(0).asString()) {
            case "get" -> Request.get(path);
            case "delete" -> Request.delete(path);
            case "post" -> Request.post(path, step.get(2));
            case String type -> Request.patch(type, path, step.get(2));
        };
    }

    /** Of a list it has the first item, and of a watch the first event's object. */
    private static JsonNode view(Response response) {
        var body = response.body();
        if (body.isString()) {
            return Json.object().put("code", response.code()).set("text", body);
        }
        var object =
                body.has("items")
                        ? body.at("/items/0")
                        : body.has("object") ? body.get("object") : body;
        return CrdCase.withoutMetadata(new Response(response.code(), response.warnings(), object));
    }
}
