package dev.kaptan.runtime.builtin;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;

class RelayProgramTest {

    @TempDir Path directory;
    private ServerSocket server;

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 255, 256, 65_535})
    void passesFramesOfAnySizeAndTheHalfClose(int size) throws Exception {
        Process relay = start(server.getLocalPort());
        byte[] sent = new byte[3 * size];
        new Random(size).nextBytes(sent);
        try (Socket accepted = server.accept()) {
            Thread.startVirtualThread(() -> sendInFrames(relay.getOutputStream(), sent, size));
            assertThat(accepted.getInputStream().readAllBytes()).isEqualTo(sent);
            accepted.getOutputStream().write("after the request".getBytes(UTF_8));
        }
        assertThat(relay.getInputStream().readAllBytes())
                .asString(UTF_8)
                .isEqualTo("after the request");
        assertThat(relay.waitFor()).isZero();
    }

    private static void sendInFrames(OutputStream out, byte[] bytes, int size) {
        try {
            for (int sent = 0; sent < bytes.length; sent += size) {
                out.write(size & 0xff);
                out.write(size >> 8);
                out.write(bytes, sent, size);
            }
            out.write(new byte[2]);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void closesTheConnectionAtEndOfInput() throws Exception {
        Process relay = start(server.getLocalPort());
        try (Socket accepted = server.accept()) {
            relay.getOutputStream().close();
            assertThat(accepted.getInputStream().read()).isEqualTo(-1);
            assertThat(relay.waitFor(1, TimeUnit.MINUTES)).as("it ends").isTrue();
        }
    }

    @Test
    void reachesAnIpv6OnlyServer() throws Exception {
        server.close();
        server = new ServerSocket(0, 5, InetAddress.getByName("::1"));
        Process relay = start(server.getLocalPort());
        server.accept().close();
        assertThat(relay.waitFor()).isZero();
    }

    @Test
    void reportsByItsExitCodeThatNothingListens() throws Exception {
        server.close();
        assertThat(start(server.getLocalPort()).waitFor()).isOne();
    }

    private Process start(int port) throws IOException {
        Process relay = ProgramLauncher.start(BuiltInImage.PAUSE, "relay", directory);
        byte[] twice = {(byte) (port >> 8), (byte) port, (byte) (port >> 8), (byte) port};
        relay.getOutputStream().write(twice);
        relay.getOutputStream().flush();
        return relay;
    }
}
