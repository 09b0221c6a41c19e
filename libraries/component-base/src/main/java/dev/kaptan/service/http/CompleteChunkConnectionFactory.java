package dev.kaptan.service.http;

import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An HTTP/1.1 connection factory that sends each chunk together with its trailing CRLF (RFC 9112,
 * section 7.1). Jetty normally sends the CRLF before the next chunk. Clients such as Python's
 * urllib3 deliver a chunk only after reading its CRLF, so they would see each streamed event only
 * when the next one arrives.
 */
public final class CompleteChunkConnectionFactory extends HttpConnectionFactory {

    public CompleteChunkConnectionFactory(HttpConfiguration configuration) {
        super(configuration);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        var connection =
                new HttpConnection(getHttpConfiguration(), connector, endPoint) {
                    @Override
                    protected HttpGenerator newHttpGenerator() {
                        return new CompleteChunkGenerator();
                    }
                };
        connection.setTransferEncodingChunkMaxLength(getTransferEncodingChunkMaxLength());
        return configure(connection, connector, endPoint);
    }

    /** Writes a chunk's trailing CRLF right after the chunk instead of before the next one. */
    private static final class CompleteChunkGenerator extends HttpGenerator {

        private static final int CRLF_LENGTH = 2;

        private boolean open;
        private boolean ended;

        @Override
        public void reset() {
            super.reset();
            open = false;
            ended = false;
        }

        @Override
        public Result generateResponse(
                MetaData.@Nullable Response info,
                boolean head,
                @Nullable ByteBuffer header,
                @Nullable ByteBuffer chunk,
                @Nullable ByteBuffer content,
                boolean last)
                throws IOException {
            boolean more = BufferUtil.hasContent(content);
            if (open && !more && !last) {
                return end(chunk);
            }
            Result result = super.generateResponse(info, head, header, chunk, content, last);
            if (result == Result.FLUSH && !head) {
                if (ended && chunk != null && chunk.hasRemaining()) {
                    chunk.position(chunk.position() + CRLF_LENGTH);
                    ended = false;
                }
                open = more && !last && isChunking();
            }
            return result;
        }

        private Result end(@Nullable ByteBuffer chunk) {
            if (chunk == null) {
                return Result.NEED_CHUNK;
            }
            BufferUtil.clearToFill(chunk);
            BufferUtil.putCRLF(chunk);
            BufferUtil.flipToFlush(chunk, 0);
            open = false;
            ended = true;
            return Result.FLUSH;
        }
    }
}
