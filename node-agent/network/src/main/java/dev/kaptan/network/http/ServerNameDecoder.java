package dev.kaptan.network.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Reads the server name from the first message of a TLS client (RFC 8446, section 4.1.2), and then
 * passes all bytes on. Any other message closes the connection.
 */
final class ServerNameDecoder extends ByteToMessageDecoder {

    private static final int HANDSHAKE_RECORD = 22;
    private static final int CLIENT_HELLO = 1;
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int MESSAGE_HEADER_BYTES = 4;
    private static final int VERSION_AND_RANDOM_BYTES = 34;
    private static final int SERVER_NAME_EXTENSION = 0;
    private static final int MAX_BYTES = 32 * 1024;

    private final Consumer<String> next;
    private final ByteArrayOutputStream message = new ByteArrayOutputStream();
    private int expected = MAX_BYTES;

    /** The size of the records whose content is in {@link #message}. */
    private int parsed;

    /**
     * @param next adds the next handler; gets the name in lower case, or an empty string
     */
    ServerNameDecoder(Consumer<String> next) {
        this.next = next;
    }

    @Override
    protected void decode(ChannelHandlerContext ctx, ByteBuf in, List<Object> out)
            throws IOException {
        while (message.size() < expected) {
            boolean hadHeader = message.size() >= MESSAGE_HEADER_BYTES;
            if (!readRecord(in)) {
                return;
            }
            if (!hadHeader && message.size() >= MESSAGE_HEADER_BYTES) {
                expected = messageSize(ByteBuffer.wrap(message.toByteArray()).getInt());
            }
        }
        next.accept(
                serverName(
                        ByteBuffer.wrap(
                                message.toByteArray(),
                                MESSAGE_HEADER_BYTES,
                                expected - MESSAGE_HEADER_BYTES)));
        ctx.pipeline().remove(this);
    }

    @Override
    protected void decodeLast(ChannelHandlerContext ctx, ByteBuf in, List<Object> out) {
        // A connection that has ended needs no backend.
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        ProxyChannels.close(ctx.channel(), cause);
    }

    /** Adds the next record to the message, and returns false if it is incomplete. */
    private boolean readRecord(ByteBuf in) throws IOException {
        int at = in.readerIndex() + parsed;
        if (in.writerIndex() - at < RECORD_HEADER_BYTES) {
            return false;
        }
        int length = in.getUnsignedShort(at + 3);
        if (in.getByte(at) != HANDSHAKE_RECORD || parsed + length > MAX_BYTES) {
            throw new IOException("not a TLS handshake of a usual size");
        }
        if (in.writerIndex() - at < RECORD_HEADER_BYTES + length) {
            return false;
        }
        in.getBytes(at + RECORD_HEADER_BYTES, message, length);
        parsed += RECORD_HEADER_BYTES + length;
        return true;
    }

    private static int messageSize(int header) throws IOException {
        if (header >>> 24 != CLIENT_HELLO) {
            throw new IOException("the handshake does not start with a ClientHello");
        }
        return MESSAGE_HEADER_BYTES + (header & 0xFFFFFF);
    }

    private static String serverName(ByteBuffer hello) {
        take(hello, VERSION_AND_RANDOM_BYTES);
        take(hello, Byte.toUnsignedInt(hello.get())); // session ID
        take(hello, hello.getChar()); // cipher suites
        take(hello, Byte.toUnsignedInt(hello.get())); // compression methods
        var extensions = take(hello, hello.hasRemaining() ? hello.getChar() : 0);
        while (extensions.hasRemaining()) {
            int type = extensions.getChar();
            var content = take(extensions, extensions.getChar());
            if (type == SERVER_NAME_EXTENSION) {
                take(content, 3); // the length of the list and the type of its one name (RFC 6066)
                return US_ASCII.decode(take(content, content.getChar()))
                        .toString()
                        .toLowerCase(Locale.ROOT);
            }
        }
        return "";
    }

    private static ByteBuffer take(ByteBuffer from, int length) {
        var part = from.slice(from.position(), length);
        from.position(from.position() + length);
        return part;
    }
}
