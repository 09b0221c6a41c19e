package dev.kaptan.cluster.intercept;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.engine.endpoints.request.BodyInspector;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.plugin.authorization.RequestInfo;

import tools.jackson.databind.JsonNode;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * An authenticated request of a test's client.
 *
 * @param request its body can be read any number of times
 * @param author tells, after the request, whether it has changed an object
 */
public record ClientRequest(Caller caller, ApiRequest request, Author author) {

    private static final Set<String> WRITE_VERBS =
            Set.of("create", "update", "patch", "delete", "deletecollection");

    /** Resources whose writes are not stored, or not recorded. */
    private static final Pattern UNRECORDED =
            Pattern.compile("events|leases|.*reviews|.*/(token|exec|attach|portforward|proxy)");

    public RequestInfo info() {
        return request.info();
    }

    public boolean isWrite() {
        return info().resourceRequest() && WRITE_VERBS.contains(info().verb());
    }

    /** Returns whether this is a write that the timeline records if it changes anything. */
    public boolean changesObject() {
        return isWrite()
                && !UNRECORDED.matcher(resource()).matches()
                && request.query().all("dryRun").isEmpty();
    }

    /** Returns the object's name. For a creation, it is the body's name or generateName. */
    public String name() {
        if (!info().name().isEmpty() || !info().verb().equals("create")) {
            return info().name();
        }
        var metadata = body().path("metadata");
        var name = Json.text(metadata, "name");
        return name.isEmpty() ? Json.text(metadata, "generateName") : name;
    }

    /** Returns the body, or an empty object if it cannot be decoded. */
    public JsonNode body() {
        try {
            var decoded =
                    BodyInspector.request(request.body().read(), request.contentType(), info());
            return decoded == null ? Json.object() : decoded;
        } catch (ApiException tooLarge) {
            return Json.object();
        }
    }

    /** Returns the resource with its subresource, such as {@code pods/status}. */
    public String resource() {
        return info().subresource().isEmpty()
                ? info().resource()
                : info().resource() + "/" + info().subresource();
    }

    @Override
    public String toString() {
        return info().resourceRequest()
                ? (info().verb() + " " + resource() + " " + name()).strip()
                : info().verb() + " " + info().path();
    }
}
