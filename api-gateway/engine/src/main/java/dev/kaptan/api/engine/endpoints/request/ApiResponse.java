package dev.kaptan.api.engine.endpoints.request;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The engine's response to an {@link ApiRequest}, which the HTTP layer sends or proxies. */
public sealed interface ApiResponse {

    /** Returns the response with an additional warning, if its type supports warnings. */
    default ApiResponse warning(String text) {
        return this;
    }

    /**
     * Formats a {@code Warning} header (RFC 7234, section 5.5): code 299, no agent, and quoted
     * text.
     */
    static String warningHeader(String text) {
        String quoted =
                text.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
        return "299 - \"" + quoted + '"';
    }

    /**
     * A complete response body.
     *
     * @param warnings the messages for {@code Warning: 299 - "..."} headers
     * @param headers additional headers, for example {@code ETag}
     */
    record Document(
            int code,
            String contentType,
            Content content,
            List<String> warnings,
            Map<String, String> headers)
            implements ApiResponse {
        public Document {
            warnings = List.copyOf(warnings);
            headers = Map.copyOf(headers);
        }

        /** Returns the values of the {@code Warning} headers (RFC 7234, section 5.5). */
        public List<String> warningHeaders() {
            return warnings.stream().map(ApiResponse::warningHeader).toList();
        }

        @Override
        public Document warning(String text) {
            var all = new ArrayList<>(warnings);
            all.addFirst(text);
            return new Document(code, contentType, content, all, headers);
        }
    }

    /**
     * A watch stream. HTTP sends each frame as a line or as length-prefixed binary; WebSocket sends
     * each as one message.
     */
    record Watch(String contentType, Frames frames) implements ApiResponse {

        /** Returns whether the watch events are JSON text rather than binary. */
        public boolean text() {
            return contentType.startsWith("application/json");
        }
    }

    /**
     * A kubelet API stream that the HTTP layer connects to the client ({@code pods/log}, {@code
     * pods/exec}, {@code pods/attach}, {@code pods/portforward}).
     *
     * @param host the kubelet's address
     * @param port the kubelet's HTTPS port
     * @param nodeName the name that the kubelet's serving certificate must contain
     * @param pathAndQuery for example {@code /containerLogs/default/web/app?follow=true}
     * @param upgrade whether the client and the kubelet use WebSocket
     */
    record NodeStream(String host, int port, String nodeName, String pathAndQuery, boolean upgrade)
            implements ApiResponse {}

    /**
     * A request to proxy to another server, with the client's method, headers, query and body.
     *
     * @param host an IP address or a node name
     * @param nodeName the name that a kubelet's certificate must contain; null for other servers,
     *     whose identity is not verified
     * @param prefix the encoded prefix that is stripped from the client's path
     * @param path the encoded path on that server; empty if the client's path ends with the prefix
     */
    record Proxy(
            boolean tls,
            String host,
            int port,
            @Nullable String nodeName,
            String prefix,
            String path)
            implements ApiResponse {}

    /**
     * A request to proxy to an extension API server (an APIService with a Service). It is forwarded
     * unchanged, as the authenticated user.
     *
     * @param host an IP address or host name
     * @param serverName the name that the server's certificate must contain
     * @param caBundle the PEM CA bundle; empty for the host's trust store
     * @param insecureSkipTlsVerify whether to skip certificate verification
     */
    record ExtensionServer(
            String host,
            int port,
            String serverName,
            String caBundle,
            boolean insecureSkipTlsVerify)
            implements ApiResponse {}

    /** Bytes whose length is known before they are written. */
    interface Content {
        long length();

        void writeTo(OutputStream out) throws IOException;

        /**
         * Returns the approximate bytes of memory that this response holds until it is written.
         * Called before {@link #length}.
         */
        default long memory() {
            return length();
        }

        /**
         * Returns the gzip form of the same bytes if it is precomputed. Such content is never
         * pretty-printed.
         */
        default @Nullable Content gzipped() {
            return null;
        }

        static Content of(byte[] bytes) {
            return new Content() {
                @Override
                public long length() {
                    return bytes.length;
                }

                @Override
                public void writeTo(OutputStream out) throws IOException {
                    out.write(bytes);
                }
            };
        }
    }

    /** An endless source of encoded watch events. */
    @FunctionalInterface
    interface Frames {
        /**
         * Passes events to the sink until the watch ends (on timeout or after an error event) or
         * the sink throws. Blocks the calling thread; an interrupt ends it.
         */
        void copyTo(Sink sink) throws IOException, InterruptedException;

        /**
         * Starts collecting events, so that the watch sees every later write. Call it before the
         * client learns that the watch is open, unless {@link #copyTo}'s first flush tells it.
         */
        default void establish() {}

        /** Releases an established watch, for which {@link #copyTo} may never be called. */
        default void release() {}

        /** Returns whether {@link #copyTo} has passed on every event and waits for the next. */
        default boolean isCaughtUp() {
            return false;
        }

        /** Receives frames. {@code flush} is called when no further frame is ready. */
        interface Sink {
            void frame(byte[] event) throws IOException;

            void flush() throws IOException;
        }
    }
}
