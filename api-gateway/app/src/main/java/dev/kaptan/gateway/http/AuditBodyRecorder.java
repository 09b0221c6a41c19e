package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.model.status.Status;

import jakarta.servlet.http.HttpServletRequest;

/** Sees what a request says and gets; only requests that are written down have a witness. */
public interface AuditBodyRecorder {

    /** The body as it came, before anything read it. */
    void asked(byte[] body, String contentType);

    /** The answer is a stream, which begins now. */
    void streams(int code);

    void answered(ApiResponse.Document document);

    void failed(Status status);

    /** Lets a witness see the request from now on. */
    static void attend(HttpServletRequest request, AuditBodyRecorder witness) {
        request.setAttribute(AuditBodyRecorder.class.getName(), witness);
    }

    /** That of a request; one that looks away where it has none. */
    static AuditBodyRecorder of(HttpServletRequest request) {
        return request.getAttribute(AuditBodyRecorder.class.getName()) instanceof AuditBodyRecorder witness
                ? witness
                : NoOpRecorder.INSTANCE;
    }

    /** Looks away. */
    enum NoOpRecorder implements AuditBodyRecorder {
        INSTANCE;

        @Override
        public void asked(byte[] body, String contentType) {}

        @Override
        public void streams(int code) {}

        @Override
        public void answered(ApiResponse.Document document) {}

        @Override
        public void failed(Status status) {}
    }
}
