package dev.kaptan.client.connect;

import io.fabric8.kubernetes.client.dsl.internal.WatchHTTPManager;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.Interceptor;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/**
 * Rewrites the events of fabric8's HTTP watches with JSON escapes for non-ASCII characters. fabric8
 * 8.0 decodes each chunk by itself, and appends a NUL for each byte beyond a character's first,
 * which breaks {@code watch}, {@code inform} and {@code waitUntilCondition}.
 */
final class AsciiWatchInterceptor implements Interceptor {

    static final String NAME = "ASCII_WATCHES";

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> next, HttpRequest request) {
        if (!next.getClass().getName().startsWith(WatchHTTPManager.class.getName())) {
            return next;
        }
        var escaper = new Escaper();
        return (buffers, body) ->
                next.consume(buffers.stream().map(escaper::escape).toList(), body);
    }

    /** Converts one stream, whose chunks may end within a character. */
    static final class Escaper {
        private final CharsetDecoder decoder =
                StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
        private ByteBuffer rest = ByteBuffer.allocate(0);

        ByteBuffer escape(ByteBuffer chunk) {
            rest =
                    ByteBuffer.allocate(rest.remaining() + chunk.remaining())
                            .put(rest)
                            .put(chunk)
                            .flip();
            var text = CharBuffer.allocate(rest.remaining());
            decoder.decode(rest, text, false);
            var ascii = new StringBuilder(text.position());
            for (text.flip(); text.hasRemaining(); ) {
                char each = text.get();
                if (each < 0x80) {
                    ascii.append(each);
                } else {
                    ascii.append("\\u").append(HexFormat.of().toHexDigits(each));
                }
            }
            return StandardCharsets.US_ASCII.encode(ascii.toString());
        }
    }
}
