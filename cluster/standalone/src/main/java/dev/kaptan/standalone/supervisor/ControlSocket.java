package dev.kaptan.standalone.supervisor;

import dev.kaptan.helpers.UserException;
import dev.kaptan.service.ProgressDeadline;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A Unix domain socket that carries one request per connection.
 *
 * <p>Every message is a list of strings. The server sends any number of progress messages, then a
 * result or an error. Only the owner of the data directory can reach the socket.
 */
public record ControlSocket(Path path) {

    static final String PROGRESS = "progress";
    static final String RESULT = "result";
    static final String ERROR = "error";

    /** The longest socket path; {@code sun_path} has 104 bytes on macOS and 108 on Linux. */
    private static final int MAX_PATH_BYTES = 100;

    private static final long POLL_MILLIS = 100;

    /**
     * Sends a request and waits for its result.
     *
     * @param progress receives each progress message
     * @throws SocketException if no process listens on the socket, as after a crash
     * @throws EOFException if the server exits before it responds
     * @throws UserException with the server's message, if it rejects the request
     */
    public List<String> call(Consumer<String> progress, String... request) throws IOException {
        try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            withAddress(channel::connect);
            write(channel, List.of(request));
            while (true) {
                var message = read(channel);
                switch (message.getFirst()) {
                    case PROGRESS -> progress.accept(message.get(1));
                    case RESULT -> {
                        return message.subList(1, message.size());
                    }
                    default -> throw new UserException(message.get(1));
                }
            }
        }
    }

    /** Sends a request without progress messages; see {@link #call(Consumer, String...)}. */
    public List<String> call(String... request) throws IOException {
        return call(_ -> {}, request);
    }

    /**
     * Like {@link #call(Consumer, String...)}, but gives up on a server that has fallen silent.
     *
     * @param timeout the longest time without a message
     * @return nothing after the timeout, or if the call fails
     */
    public Optional<List<String>> tryCall(
            Duration timeout, Consumer<String> progress, String... request)
            throws InterruptedException {
        var messages = new AtomicInteger();
        var call =
                new FutureTask<>(
                        () -> call(progress.andThen(_ -> messages.incrementAndGet()), request));
        Thread.ofPlatform().daemon().start(call);
        var silence = new ProgressDeadline(System::nanoTime);
        try {
            while (!silence.isExceeded(messages.get(), timeout)) {
                try {
                    return Optional.of(call.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
                } catch (TimeoutException running) {
                    // waits on
                }
            }
            return Optional.empty();
        } catch (ExecutionException failed) {
            return Optional.empty();
        } finally {
            call.cancel(true);
        }
    }

    interface AddressAction {
        void run(UnixDomainSocketAddress address) throws IOException;
    }

    /**
     * Runs the action with the socket's address. A path that is too long for a socket is shortened
     * with a temporary symbolic link.
     */
    void withAddress(AddressAction action) throws IOException {
        var absolute = path.toAbsolutePath();
        if (absolute.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_PATH_BYTES) {
            action.run(UnixDomainSocketAddress.of(absolute));
            return;
        }
        var temporary = Files.createTempDirectory("k");
        var link = temporary.resolve("d");
        try {
            Files.createSymbolicLink(link, absolute.getParent());
            action.run(UnixDomainSocketAddress.of(link.resolve(absolute.getFileName())));
        } finally {
            Files.deleteIfExists(link);
            Files.delete(temporary);
        }
    }

    static void write(SocketChannel channel, List<String> message) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel)));
        out.writeInt(message.size());
        for (var field : message) {
            var bytes = field.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        out.flush();
    }

    static List<String> read(SocketChannel channel) throws IOException {
        var in = new DataInputStream(Channels.newInputStream(channel));
        var message = new ArrayList<String>();
        for (int fields = in.readInt(); fields > 0; fields--) {
            int length = in.readInt();
            var bytes = in.readNBytes(Math.max(0, length));
            if (bytes.length != length) {
                throw new EOFException("the control message is truncated");
            }
            message.add(new String(bytes, StandardCharsets.UTF_8));
        }
        if (message.isEmpty()) {
            throw new EOFException("the control message is empty");
        }
        return message;
    }
}
