package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.ApiRequest;
import dev.kaptan.api.model.status.ApiException;

import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/**
 * A request body of at most 3 MiB, upstream's {@code MaxRequestBodyBytes}. The bytes read count
 * against a memory budget shared by all request bodies, until this body is closed.
 */
public final class BoundedRequestBody implements ApiRequest.Body, AutoCloseable {

    /** The largest body, as upstream. */
    public static final int LIMIT_BYTES = 3 * 1024 * 1024;

    private static final int PART_BYTES = 8 * 1024;
    private static final int RETRY_AFTER_SECONDS = 1;

    private final Exchange exchange;
    private final String user;
    private final FairShareLimiter memory;
    private long reservedBytes;
    private byte @Nullable [] bytes;

    /**
     * @param user whose share of the memory the body takes
     */
    public BoundedRequestBody(Exchange exchange, String user, FairShareLimiter memory) {
        this.exchange = exchange;
        this.user = user;
        this.memory = memory;
    }

    /** Reads a body that counts against no budget. */
    public static byte[] read(Exchange exchange) {
        return new BoundedRequestBody(exchange, "", new FairShareLimiter(Long.MAX_VALUE)).read();
    }

    @Override
    public byte[] read() {
        if (bytes == null) {
            try {
                bytes = read(exchange.in(), exchange.contentLength());
            } catch (IOException e) {
                throw ApiException.badRequest("cannot read the request's body: " + e.getMessage());
            }
            exchange.audit()
                    .recordRequestBody(
                            bytes, Objects.requireNonNullElse(exchange.header("Content-Type"), ""));
        }
        return bytes;
    }

    /** Reads in parts, so that a declared length takes no memory before the bytes arrive. */
    private byte[] read(InputStream in, long declared) throws IOException {
        if (declared >= 0 && declared <= PART_BYTES) {
            var only = in.readNBytes((int) declared);
            reserve(only.length);
            return only;
        }
        var whole = new ByteArrayOutputStream();
        var part = new byte[PART_BYTES];
        for (int read = in.read(part); read >= 0; read = in.read(part)) {
            if (whole.size() + read > LIMIT_BYTES) {
                exchange.abandonBody();
                throw ApiException.requestEntityTooLarge(LIMIT_BYTES);
            }
            reserve(read);
            whole.write(part, 0, read);
        }
        return whole.toByteArray();
    }

    private void reserve(int bytes) throws IOException {
        if (!memory.tryAcquire(user, bytes)) {
            exchange.abandonBody();
            throw ApiException.tooManyRequests(
                    "Too many requests, please try again later.", RETRY_AFTER_SECONDS);
        }
        reservedBytes += bytes;
    }

    @Override
    public void close() {
        if (reservedBytes > 0) {
            memory.release(user, reservedBytes);
            reservedBytes = 0;
        }
    }
}
