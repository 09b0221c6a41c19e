package dev.kaptan.gateway.http;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.fairshare.FairShareLimiter;

import jakarta.servlet.http.HttpServletRequest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * A body of at most 3 MiB, upstream's {@code MaxRequestBodyBytes}. It counts in the memory that all
 * bodies share from its first byte until it is closed.
 */
final class BoundedRequestBody implements ApiRequest.Body, AutoCloseable {

    private static final int LIMIT_BYTES = 3 * 1024 * 1024;
    private static final int DISCARDED_BYTES = 16 * 1024 * 1024;
    private static final int PART_BYTES = 8 * 1024;
    private static final int RETRY_AFTER_SECONDS = 1;

    private final HttpServletRequest request;
    private final String user;
    private final FairShareLimiter memory;
    private long counted;

    /**
     * @param memory in bytes
     */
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
                count(read);
                whole.write(part, 0, read);
            }
            return whole.toByteArray();
        } catch (IOException e) {
            throw ApiException.badRequest("cannot read the request's body: " + e.getMessage());
        }
    }

    private void count(int bytes) {
        if (!memory.tryTake(user, bytes)) {
            throw ApiException.tooManyRequests(
                    "Too many requests, please try again later.", RETRY_AFTER_SECONDS);
        }
        counted += bytes;
    }

    /** Clients that are cut while they still send may never read why. */
    private static void discard(InputStream in) throws IOException {
        in.skip(DISCARDED_BYTES);
    }

    @Override
    public void close() {
        memory.giveBack(user, counted);
        counted = 0;
    }
}
