package dev.kaptan.api.engine.endpoints.request;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The engine's answer to an {@link ApiRequest}; the HTTP shell carries it out. */
public sealed interface ApiResponse {

    /** The response with a further warning, where it is one that has some. */
    default ApiResponse warning(String text) {
        return this;
    }

    /**
     * A whole document.
     *
     * @param warnings texts for {@code Warning: 299 - "..."} headers
     * @param headers further headers, for example {@code ETag}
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

        @Override
        public Document warning(String text) {
            var all = new ArrayList<>(warnings);
            all.addFirst(text);
            return new Document(code, contentType, content, all, headers);
        }
    }

    /**
     * A watch: HTTP writes each frame as a line, or in a binary form behind its length; WebSocket
     * sends each as one message.
     */
    record Watch(String contentType, Frames frames) implements ApiResponse {

        /** Whether frames are text. */
        public boolean text() {
            return contentType.startsWith("application/json");
        }
    }

    /**
     * A stream of the kubelet's API that the shell connects with the client ({@code pods/log},
     * {@code pods/exec}, {@code pods/attach}, {@code pods/portforward}).
     *
     * @param host address of the node agent
     * @param port port of the node agent's HTTPS API
     * @param nodeName name that the agent's serving certificate must carry
     * @param pathAndQuery for example {@code /containerLogs/default/web/app?follow=true}
     * @param upgrade whether client and agent speak WebSocket
     */
    record NodeStream(String host, int port, String nodeName, String pathAndQuery, boolean upgrade)
            implements ApiResponse {}

    /**
     * A request that another server answers. Method, headers, query and body are the client's.
     *
     * @param host an address in numbers, or the name of a node
     * @param nodeName name that the certificate of a node's agent must carry; null for any other
     *     server, which is not asked who it is
     * @param prefix of the client's path that the server does not see, encoded
     * @param path on that server, encoded; empty where the client's path ended before it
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
     * A request that an extension server answers (an APIService with a Service). It is the client's
     * as it is, under the name of the user that the shell authenticated.
     *
     * @param host an address in numbers, or a name
     * @param serverName that the server's certificate must carry
     * @param authorities PEM certificates of those who may sign it; empty for those of this machine
     * @param anyCertificate whether nothing is asked of the certificate
     */
    record ExtensionServer(
            String host, int port, String serverName, String authorities, boolean anyCertificate)
            implements ApiResponse {}

    /** Bytes whose length is known before they are written. */
    interface Content {
        long length();

        void writeTo(OutputStream out) throws IOException;

        /**
         * Bytes of memory that this answer takes until it is written, roughly. Asked before {@link
         * #length}.
         */
        default long memory() {
            return length();
        }

        /**
         * The same bytes in the gzip format, if they are kept so; such content is never indented.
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
         * Hands events to the sink until the watch ends (time-out, error event written) or the sink
         * throws. Blocks the calling thread; an interrupt ends it.
         */
        void copyTo(Sink sink) throws IOException, InterruptedException;

        /** Where frames go; {@code flush} is called when no further frame is at hand. */
        interface Sink {
            void frame(byte[] event) throws IOException;

            void flush() throws IOException;
        }
    }
}
