package dev.kaptan.cli.check;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;

/**
 * Tests whether a server accepts an outdated TLS version. Java's client cannot offer one, so the
 * ClientHello (RFC 4346, 7.4.1.2) is built by hand.
 */
final class OutdatedTlsProbe {

    /** The minor version numbers of TLS 1.0 and 1.1 on the wire. */
    private static final int[] OUTDATED = {1, 2};

    private static final int HANDSHAKE = 0x16;
    private static final int MAJOR = 3;
    private static final int TIMEOUT_MILLIS = 5000;

    /** Cipher suites for ECDSA and RSA certificates, then TLS_EMPTY_RENEGOTIATION_INFO_SCSV. */
    private static final int[] SUITES = {
        0xc009, 0xc00a, 0xc013, 0xc014, 0x002f, 0x0035, 0x000a, 0x00ff
    };

    /**
     * ClientHello extensions: the curves P-256, P-384 and P-521, and the uncompressed point format
     * (RFC 8422).
     */
    private static final byte[] EXTENSIONS = {
        0, 10, 0, 8, 0, 6, 0, 23, 0, 24, 0, 25, 0, 11, 0, 2, 1, 0
    };

    private OutdatedTlsProbe() {}

    /** Returns whether the server accepts TLS 1.0 or 1.1; false if it is unreachable. */
    static boolean acceptsOutdatedTls(InetSocketAddress server) {
        for (int minor : OUTDATED) {
            if (accepts(server, minor)) {
                return true;
            }
        }
        return false;
    }

    private static boolean accepts(InetSocketAddress server, int minor) {
        try (var socket = new Socket()) {
            socket.connect(server, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(clientHello(minor));
            return socket.getInputStream().read() == HANDSHAKE;
        } catch (IOException rejected) {
            return false;
        }
    }

    private static byte[] clientHello(int minor) {
        var random = new byte[32];
        new SecureRandom().nextBytes(random);
        var body = new ByteArrayOutputStream();
        body.write(MAJOR);
        body.write(minor);
        body.writeBytes(random);
        body.write(0); // no session
        writeUint16(body, SUITES.length * 2);
        for (int suite : SUITES) {
            writeUint16(body, suite);
        }
        body.write(1);
        body.write(0); // no compression
        writeUint16(body, EXTENSIONS.length);
        body.writeBytes(EXTENSIONS);

        var message = new ByteArrayOutputStream();
        message.write(HANDSHAKE);
        message.write(MAJOR);
        message.write(1);
        writeUint16(message, body.size() + 4);
        message.write(1); // ClientHello
        message.write(0);
        writeUint16(message, body.size());
        message.writeBytes(body.toByteArray());
        return message.toByteArray();
    }

    private static void writeUint16(ByteArrayOutputStream out, int value) {
        out.write(value >> 8);
        out.write(value);
    }
}
