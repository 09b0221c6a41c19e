package dev.kaptan.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.Deadline;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

@Timeout(60)
class ControlSocketTest {

    @TempDir Path directory;

    private static List<String> echo(List<String> request, Consumer<String> progress) {
        if (request.getFirst().equals("fail")) {
            throw new UserException("rejected");
        }
        request.forEach(progress);
        return request.reversed();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 200})
    void carriesProgressAndResultWhateverTheLengthOfItsPath(int length) throws IOException {
        var socket = new ControlSocket(directory.resolve("d".repeat(length)).resolve("s.sock"));
        var large = "x\n".repeat(100_000);
        var progress = new ArrayList<String>();
        try (var _ = ControlServer.start(socket, ControlSocketTest::echo)) {
            assertThat(socket.call(progress::add, "a", "", large)).containsExactly(large, "", "a");
            assertThat(progress).containsExactly("a", "", large);
            assertThatThrownBy(() -> socket.call("fail")).hasMessage("rejected");
        }
        assertThat(socket.path()).doesNotExist();
    }

    @Test
    void reportsAStaleSocketAsNotListeningAndReplacesIt() throws IOException {
        var socket = new ControlSocket(directory.resolve("s.sock"));
        try (var crashed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.withAddress(crashed::bind);
        }
        assertThat(socket.path()).exists();
        assertThatThrownBy(() -> socket.call("a")).isInstanceOf(SocketException.class);
        try (var _ = ControlServer.start(socket, ControlSocketTest::echo)) {
            assertThat(socket.call("a")).containsExactly("a");
        }
    }

    @Test
    void servesOtherClientsWhileOneIsSilent() throws IOException {
        var socket = new ControlSocket(directory.resolve("s.sock"));
        try (var _ = ControlServer.start(socket, ControlSocketTest::echo);
                var silent = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.withAddress(silent::connect);
            assertThat(socket.call("a")).containsExactly("a");
        }
    }

    @Test
    void givesUpOnlyOnAServerThatIsSilentOrGone() throws Exception {
        var socket = new ControlSocket(directory.resolve("s.sock"));
        var timeout = Duration.ofSeconds(1);
        assertThat(socket.tryCall(timeout, _ -> {}, "a")).isEmpty();
        try (var silent = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            socket.withAddress(silent::bind);
            assertThat(socket.tryCall(timeout, _ -> {}, "a")).isEmpty();
        }
        ControlServer.Handler slow =
                (request, progress) -> {
                    var end = Deadline.in(timeout.multipliedBy(2));
                    while (end.pause(Duration.ofMillis(20))) {
                        progress.accept("working");
                    }
                    return request;
                };
        try (var _ = ControlServer.start(socket, slow)) {
            assertThat(socket.tryCall(timeout, _ -> {}, "a")).contains(List.of("a"));
        }
    }
}
