package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.fairshare.FairShareLimiter;

import jakarta.servlet.http.HttpServletRequest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A request body of at most 3 MiB, upstream's {@code MaxRequestBodyBytes}. The bytes read count
 * against a memory budget shared by all request bodies, until this body is closed.
 */
final class BoundedRequestBody implements ApiRequest.Body, AutoCloseable {

    private static final int LIMIT_BYTES = 3 * 1024 * 1024;
    private static final int DISCARDED_BYTES = 16 * 1024 * 1024;
    private static final int PART_BYTES = 8 * 1024;
    private static final int RETRY_AFTER_SECONDS = 1;

    private final HttpServletRequest request;
    private final String user;
    private final FairShareLimiter memory;
    private long reservedBytes;

    BoundedRequestBody(HttpServletRequest request, String user, FairShareLimiter memory) {
        this.request = request;
        this.user = user;
        this.memory = memory;
    }

    @Override
    public byte[] read() {
        try (var in = request.getInputStream()) {
            var whole = new ByteArrayOutputStream();
            var part = new byte[PART_BYTES];
            for (int read = in.read(part); read >= 0; read = in.read(part)) {
                if (whole.size() + read > LIMIT_BYTES) {
                    discard(in);
                    throw ApiException.requestEntityTooLarge(LIMIT_BYTES);
                }
                reserve(read);
                whole.write(part, 0, read);
            }
            return whole.toByteArray();
        } catch (IOException e) {
            throw ApiException.badRequest("cannot read the request's body: " + e.getMessage());
        }
    }

    private void reserve(int bytes) {
        if (!memory.tryAcquire(user, bytes)) {
            throw ApiException.tooManyRequests(
                    "Too many requests, please try again later.", RETRY_AFTER_SECONDS);
        }
        reservedBytes += bytes;
    }

    /**
     * Drains the body, because a client whose upload is cut off may never read the error response.
     */
    private static void discard(InputStream in) throws IOException {
        in.skip(DISCARDED_BYTES);
    }

    @Override
    public void close() {
        memory.release(user, reservedBytes);
        reservedBytes = 0;
    }
}
