package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.request.ApiResponse;
import dev.kaptan.api.model.status.Status;

import jakarta.servlet.http.HttpServletRequest;

/** Sees what a request says and gets; only requests that are written down have a witness. */
public interface Witness {

    /** The body as it came, before anything read it. */
    void asked(byte[] body, String contentType);

    /** The answer is a stream, which begins now. */
    void streams(int code);

    void answered(ApiResponse.Document document);

    void failed(Status status);

    /** Lets a witness see the request from now on. */
    static void attend(HttpServletRequest request, Witness witness) {
        request.setAttribute(Witness.class.getName(), witness);
    }

    /** That of a request; one that looks away where it has none. */
    static Witness of(HttpServletRequest request) {
        return request.getAttribute(Witness.class.getName()) instanceof Witness witness
                ? witness
                : Nobody.INSTANCE;
    }

    /** Looks away. */
    enum Nobody implements Witness {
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
