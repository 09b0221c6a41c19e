package dev.kaptan.gateway;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * Sends HTTP/2 requests with malformed headers that Java's client would normalize (RFC 9113, RFC
 * 7541).
 */
final class RawHttp2Client {

    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final byte DATA = 0;
    private static final byte HEADERS = 1;
    private static final byte SETTINGS = 4;
    private static final byte END_OF_STREAM = 1;
    private static final byte END_OF_HEADERS = 4;

    private final SSLContext tls;
    private final int port;

    RawHttp2Client(TestGateway gateway, String subject) {
        tls = gateway.tls(gateway.pki.client(subject));
        port = gateway.port();
    }

    /** Sends a GET for {@code /} and returns the response body. */
    String get(String authorization) throws IOException {
        try (var socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port)) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(60_000);
            var out = socket.getOutputStream();
            out.write(PREFACE.getBytes(StandardCharsets.US_ASCII));
            frame(out, SETTINGS, 0, 0, new byte[0]);
            frame(out, HEADERS, END_OF_STREAM | END_OF_HEADERS, 1, headers(authorization));
            out.flush();
            return body(new DataInputStream(socket.getInputStream()));
        }
    }

    private static void frame(OutputStream out, byte type, int flags, int stream, byte[] payload)
            throws IOException {
        var head = ByteBuffer.allocate(9).putShort((short) 0).put((byte) payload.length);
        out.write(head.put(type).put((byte) flags).putInt(stream).array());
        out.write(payload);
    }

    /** The method, scheme and path are entries 2, 7 and 4 of HPACK's static table. */
    private static byte[] headers(String authorization) {
        var block = new ByteArrayOutputStream();
        block.writeBytes(new byte[] {(byte) 0x82, (byte) 0x87, (byte) 0x84});
        // The authority is name 1 in the table, and authorization is name 23.
        value(block, "localhost", 0x01);
        value(block, authorization, 0x0f, 23 - 15);
        return block.toByteArray();
    }

    /** Writes a header field without indexing, using a name from the table. */
    private static void value(ByteArrayOutputStream block, String value, int... name) {
        for (int octet : name) {
            block.write(octet);
        }
        block.write(value.length());
        block.writeBytes(value.getBytes(StandardCharsets.US_ASCII));
    }

    private static String body(DataInputStream in) throws IOException {
        var body = new ByteArrayOutputStream();
        while (true) {
            int length = in.readUnsignedShort() << 8 | in.readUnsignedByte();
            byte type = in.readByte();
            byte flags = in.readByte();
            int stream = in.readInt();
            byte[] payload = in.readNBytes(length);
            if (type == DATA) {
                body.writeBytes(payload);
            }
            if (stream == 1 && (flags & END_OF_STREAM) != 0) {
                return body.toString(StandardCharsets.UTF_8);
            }
        }
    }
}
