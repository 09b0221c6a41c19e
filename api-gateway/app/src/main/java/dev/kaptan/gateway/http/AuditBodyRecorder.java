package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.Status;

import jakarta.servlet.http.HttpServletRequest;

/**
 * Records the request body and the response for auditing. Only audited requests have a recorder.
 */
public interface AuditBodyRecorder {

    /** Records the raw request body, before it is decoded. */
    void recordRequestBody(byte[] body, String contentType);

    /** Records the start of a streaming response. */
    void recordStreamStart(int code);

    void recordResponse(ApiResponse.Document document);

    void recordFailure(Status status);

    /** Attaches a recorder to the request. */
    static void attach(HttpServletRequest request, AuditBodyRecorder recorder) {
        request.setAttribute(AuditBodyRecorder.class.getName(), recorder);
    }

    /** Returns the request's recorder, or a no-op one if it has none. */
    static AuditBodyRecorder of(HttpServletRequest request) {
        return request.getAttribute(AuditBodyRecorder.class.getName())
                        instanceof AuditBodyRecorder recorder
                ? recorder
                : NoOpRecorder.INSTANCE;
    }

    /** The recorder for requests that are not audited, which does nothing. */
    enum NoOpRecorder implements AuditBodyRecorder {
        INSTANCE;

        @Override
        public void recordRequestBody(byte[] body, String contentType) {}

        @Override
        public void recordStreamStart(int code) {}

        @Override
        public void recordResponse(ApiResponse.Document document) {}

        @Override
        public void recordFailure(Status status) {}
    }
}
