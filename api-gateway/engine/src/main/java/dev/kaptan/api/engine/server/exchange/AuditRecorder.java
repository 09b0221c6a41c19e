package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.audit.AuditAnnotations;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.Status;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

/** Records the course of one request for the audit log. By default, it records nothing. */
public interface AuditRecorder {

    AuditRecorder NONE = new AuditRecorder() {};

    /** Returns where authorization and admission add their annotations, or null. */
    default @Nullable AuditAnnotations annotations() {
        return null;
    }

    /**
     * @param constraint the verb that allowed a constrained impersonation, or null
     */
    default void recordImpersonation(User user, @Nullable String constraint) {}

    /** Records the raw request body, before it is decoded. */
    default void recordRequestBody(byte[] body, String contentType) {}

    /** Records the start of a streaming response. */
    default void recordStreamStart(int code) {}

    default void recordResponse(ApiResponse.Document document) {}

    default void recordFailure(Status status) {}

    default void completed(int code) {}

    /** Records that a defect of the server has ended the request. */
    default void panicked() {}
}
