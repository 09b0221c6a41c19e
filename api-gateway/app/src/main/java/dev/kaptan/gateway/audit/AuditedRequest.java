package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.BodyInspector;
import dev.kaptan.api.engine.server.exchange.AuditRecorder;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.gateway.audit.AuditPolicy.RequestAuditConfig;
import dev.kaptan.helpers.time.GoTimestamps;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.time.Clock;
import java.time.Instant;
import java.util.List;

/** The audit context of one request. It emits an event for each stage that the policy selects. */
final class AuditedRequest implements AuditRecorder {

    private final AuditRequestInfo requestInfo;
    private final RequestAuditConfig auditConfig;
    private final AuditSink sink;
    private final Clock clock;
    private final AuditAnnotations annotations = new AuditAnnotations();
    private final ObjectNode target;
    private @Nullable User impersonated;
    private @Nullable String impersonationConstraint;
    private @Nullable JsonNode requestObject;
    private @Nullable JsonNode responseObject;
    private @Nullable Status failure;

    AuditedRequest(
            AuditRequestInfo requestInfo,
            RequestAuditConfig auditConfig,
            AuditSink sink,
            Clock clock) {
        this.requestInfo = requestInfo;
        this.auditConfig = auditConfig;
        this.sink = sink;
        this.clock = clock;
        this.target = target(requestInfo.info());
    }

    @Override
    public AuditAnnotations annotations() {
        return annotations;
    }

    void received() {
        write(AuditStage.REQUEST_RECEIVED, 0);
    }

    @Override
    public void recordImpersonation(User user, @Nullable String constraint) {
        impersonationConstraint = constraint;
        impersonated = user.equals(requestInfo.user()) ? null : user;
    }

    /**
     * Records the request body. For a create, it also copies the object's name into {@code
     * objectRef}, because the path does not contain the name.
     */
    @Override
    public void recordRequestBody(byte[] body, String contentType) {
        boolean creates =
                requestInfo.info().verb().equals("create")
                        && auditConfig.level().includes(AuditLevel.METADATA);
        boolean kept = auditConfig.level().includes(AuditLevel.REQUEST);
        if (body.length == 0 || !requestInfo.info().resourceRequest() || !creates && !kept) {
            return;
        }
        JsonNode object = BodyInspector.request(body, contentType, requestInfo.info());
        if (object == null) {
            return;
        }
        if (creates) {
            completeObjectRef(object.path("metadata"));
        }
        requestObject = kept ? object : null;
    }

    private void completeObjectRef(JsonNode metadata) {
        for (String field : List.of("namespace", "name", "uid", "resourceVersion")) {
            String value = metadata.path(field).asString("");
            if (!value.isEmpty() && !target.has(field)) {
                target.put(field, value);
            }
        }
    }

    @Override
    public void recordStreamStart(int code) {
        if (requestInfo.longRunning()) {
            write(AuditStage.RESPONSE_STARTED, code);
        }
    }

    @Override
    public void recordResponse(ApiResponse.Document document) {
        if (auditConfig.level().includes(AuditLevel.REQUEST_RESPONSE)
                && requestInfo.info().resourceRequest()) {
            responseObject = AuditBodyDecoder.decode(document, requestInfo.info());
        }
    }

    @Override
    public void recordFailure(Status status) {
        failure = status;
    }

    @Override
    public void completed(int code) {
        write(AuditStage.RESPONSE_COMPLETE, code);
    }

    @Override
    public void panicked() {
        write(AuditStage.PANIC, 500);
    }

    /** Emits a stage's event unless the policy omits it. The code is 0 before a response. */
    private void write(AuditStage stage, int code) {
        if (auditConfig.level() != AuditLevel.NONE && !auditConfig.omitted().contains(stage)) {
            sink.write(event(stage, code));
        }
    }

    private ObjectNode event(AuditStage stage, int code) {
        ObjectNode event = Json.object();
        event.put("kind", "Event").put("apiVersion", "audit.k8s.io/v1");
        event.put("level", auditConfig.level().wireName()).put("auditID", requestInfo.auditId());
        event.put("stage", stage.wireName()).put("requestURI", requestInfo.uri());
        event.put("verb", requestInfo.info().verb());
        event.set("user", user(requestInfo.user()));
        if (impersonated != null) {
            event.set("impersonatedUser", user(impersonated));
        }
        if (impersonationConstraint != null) {
            event.putObject("authenticationMetadata")
                    .put("impersonationConstraint", impersonationConstraint);
        }
        event.putArray("sourceIPs").add(requestInfo.address());
        if (!requestInfo.userAgent().isEmpty()) {
            event.put("userAgent", requestInfo.userAgent());
        }
        if (requestInfo.info().resourceRequest()) {
            event.set("objectRef", target.deepCopy());
        }
        if (code > 0) {
            event.set("responseStatus", status(code));
            set(event, "requestObject", requestObject);
            set(event, "responseObject", responseObject);
        }
        event.put("requestReceivedTimestamp", GoTimestamps.MICROS.format(requestInfo.received()));
        event.put("stageTimestamp", GoTimestamps.MICROS.format(Instant.now(clock)));
        var added = annotations.values();
        if (!added.isEmpty()) {
            ObjectNode named = event.putObject("annotations");
            added.forEach(named::put);
        }
        return event;
    }

    private void set(ObjectNode event, String field, @Nullable JsonNode object) {
        if (object != null) {
            event.set(
                    field, auditConfig.omitManagedFields() ? withoutManagedFields(object) : object);
        }
    }

    /** Removes the managed fields from an object or from each item of a list. */
    private static JsonNode withoutManagedFields(JsonNode object) {
        JsonNode copy = object.deepCopy();
        if (copy.path("metadata") instanceof ObjectNode metadata) {
            metadata.remove("managedFields");
        }
        for (ObjectNode item : Json.objectsAt(copy, "items")) {
            Json.ensureObject(item, "metadata").remove("managedFields");
        }
        return copy;
    }

    private ObjectNode status(int code) {
        ObjectNode status = Json.object();
        status.putObject("metadata");
        if (failure != null) {
            status.put("status", failure.status()).put("message", failure.message());
            status.put("reason", failure.reason());
        }
        return status.put("code", code);
    }

    private static ObjectNode user(@Nullable User user) {
        ObjectNode json = Json.object();
        if (user != null) {
            json.put("username", user.name());
            if (!user.uid().isEmpty()) {
                json.put("uid", user.uid());
            }
            user.groups().forEach(json.putArray("groups")::add);
            if (!user.extra().isEmpty()) {
                ObjectNode extra = json.putObject("extra");
                user.extra().forEach((key, values) -> values.forEach(extra.putArray(key)::add));
            }
        }
        return json;
    }

    private static ObjectNode target(RequestInfo info) {
        ObjectNode target = Json.object();
        put(target, "resource", info.resource());
        put(target, "namespace", info.namespace());
        put(target, "name", info.name());
        put(target, "apiGroup", info.apiGroup());
        put(target, "apiVersion", info.apiVersion());
        put(target, "subresource", info.subresource());
        return target;
    }

    private static void put(ObjectNode object, String field, String value) {
        if (!value.isEmpty()) {
            object.put(field, value);
        }
    }
}
