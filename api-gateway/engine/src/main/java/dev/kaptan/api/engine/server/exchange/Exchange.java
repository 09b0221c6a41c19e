package dev.kaptan.api.engine.server.exchange;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.plugin.authentication.User;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * One HTTP request and its response. A transport implements the abstract methods, and the handler
 * chain records here what it learns about the request. Not thread-safe.
 */
public abstract class Exchange {

    private final long startNanos = System.nanoTime();
    private final String method;
    private final @Nullable String rawQuery;
    private final ResponseBuffer out = new ResponseBuffer(this);
    private String rawPath;
    private @Nullable RequestContext context;
    private @Nullable AuthenticatedUser user;
    private String auditId = "";
    private AuditRecorder audit = AuditRecorder.NONE;
    private int status = HttpURLConnection.HTTP_OK;

    /** Takes the request line as the client sent it, with its escapes. */
    protected Exchange(String method, String rawPath, @Nullable String rawQuery) {
        this.method = method;
        this.rawPath = rawPath;
        this.rawQuery = rawQuery;
    }

    public final String method() {
        return method;
    }

    public final String rawPath() {
        return rawPath;
    }

    public final @Nullable String rawQuery() {
        return rawQuery;
    }

    /** Removes the part of the path by which a router has chosen the handler. */
    public final void removePathPrefix(int length) {
        rawPath = length < rawPath.length() ? rawPath.substring(length) : "/";
        context = null;
    }

    /**
     * Returns the parsed request line.
     *
     * @throws ApiException BadRequest if it has an invalid escape
     */
    public final RequestContext context() {
        if (context == null) {
            context = RequestContext.parse(method, rawPath, rawQuery);
        }
        return context;
    }

    /** Returns no parameters if the request line is malformed or has not been parsed. */
    final QueryParameters parsedQuery() {
        return context == null ? QueryParameters.NONE : context.query();
    }

    /** Returns the {@link System#nanoTime} at which the request arrived. */
    public final long startNanos() {
        return startNanos;
    }

    /** Returns the first value of a request header. */
    public abstract @Nullable String header(String name);

    /** Returns the values of a request header, or an empty list. */
    public abstract List<String> headers(String name);

    public abstract Collection<String> headerNames();

    /** Returns the length of the request body in bytes, or -1 if it is unknown. */
    public abstract long contentLength();

    /** Returns the request body, which the transport closes. */
    public abstract InputStream in();

    /**
     * Leaves the rest of a partly read request body to the transport, which discards it after the
     * response. Call it only if no read has failed or is in progress.
     */
    public void abandonBody() throws IOException {}

    /** Returns the client's numeric IP address. */
    public abstract String remoteAddress();

    /** Returns the client's unverified certificate chain, which may be empty. */
    public abstract List<X509Certificate> certificates();

    /** Returns whether the request came over a network connection without TLS. */
    public boolean isPlaintext() {
        return false;
    }

    /** Returns how long the client waits if the transport knows it, and otherwise zero. */
    public Duration clientTimeout() {
        return Duration.ZERO;
    }

    public final boolean isAuthenticated() {
        return user != null;
    }

    /**
     * @throws IllegalStateException before authentication
     */
    public final AuthenticatedUser authenticated() {
        if (user == null) {
            throw new IllegalStateException("the request was not authenticated");
        }
        return user;
    }

    /** Returns the authenticated or impersonated user. */
    public final User user() {
        return authenticated().user();
    }

    public final void setUser(AuthenticatedUser user) {
        this.user = user;
        if (!user.user().name().equals(User.ANONYMOUS)) {
            onAuthenticated();
        }
    }

    /** Lets the transport lift its limits for clients without credentials. */
    protected void onAuthenticated() {}

    public final String auditId() {
        return auditId;
    }

    /** Sets the request's ID and its {@code Audit-Id} response header. */
    public final void setAuditId(String id) {
        auditId = id;
        setHeader("Audit-Id", id);
    }

    public final AuditRecorder audit() {
        return audit;
    }

    public final void setAudit(AuditRecorder recorder) {
        audit = recorder;
    }

    public final int status() {
        return status;
    }

    public final void setStatus(int code) {
        status = code;
    }

    public abstract void setHeader(String name, String value);

    public abstract void addHeader(String name, String value);

    public final void setContentType(String type) {
        setHeader("Content-Type", type);
    }

    public final void setContentLength(long bytes) {
        setHeader("Content-Length", Long.toString(bytes));
        out.expect(bytes);
    }

    /** Returns the response body. Flushing it sends the status and the headers. */
    public final ResponseBuffer out() {
        return out;
    }

    /** Returns whether the client reads the response as it is written, rather than at its end. */
    protected boolean isStreaming() {
        return true;
    }

    /**
     * Sends a part of the response body, after the status and headers if it is the first. Blocks
     * while the client is slow.
     *
     * @param bytes reused after the call, unless they are the last
     */
    protected abstract void send(ByteBuffer bytes, boolean last) throws IOException;

    /** Announces that the response carries the events of this source. */
    protected void onWatch(ApiResponse.Frames events) {}

    /** Stops a call of {@link #onDisconnect} from having further effect. */
    @FunctionalInterface
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /** Runs an action, which must not block, if the client leaves before the result is closed. */
    public abstract Subscription onDisconnect(Runnable action);

    /**
     * Accepts a WebSocket handshake. The writer runs later, on another thread, which is interrupted
     * when the client leaves. The client's messages are ignored.
     *
     * @param protocol the subprotocol to confirm, or null for none
     * @param ended runs at least once when the connection has ended or the handshake has failed
     * @throws ApiException BadRequest if the request is not a valid handshake
     */
    public abstract void upgradeToWebSocket(
            @Nullable String protocol, WebSocketWriter writer, Runnable ended);
}
