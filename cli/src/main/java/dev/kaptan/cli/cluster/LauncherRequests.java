package dev.kaptan.cli.cluster;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import sun.misc.Signal;
import sun.misc.SignalHandler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Receives requests from the launcher script in a running cluster. The launcher writes {@code
 * run/request-ID}, sends the signal {@value #SIGNAL}, and waits for {@code run/answer-ID}. This way
 * an idle cluster does not poll, and a command does not have to start a JVM.
 */
final class LauncherRequests implements AutoCloseable {

    static final String SIGNAL = "USR1";

    private static final Logger LOG = LoggerFactory.getLogger(LauncherRequests.class);
    private static final String REQUEST = "request-";
    private static final String RESPONSE = "answer-";
    private static final Pattern LINE_END = Pattern.compile("\\n\\z");

    private final Path run;
    private final Semaphore signals = new Semaphore(0);
    private final SignalHandler previousHandler;

    private LauncherRequests(Path run) {
        this.run = run;
        this.previousHandler = Signal.handle(new Signal(SIGNAL), signal -> signals.release());
    }

    /** Starts listening for requests, and deletes those left over from an earlier process. */
    static LauncherRequests of(Path dataDirectory) throws IOException {
        var run = Files.createDirectories(dataDirectory.resolve("run"));
        try (var left = Files.newDirectoryStream(run, "{" + REQUEST + "," + RESPONSE + "}*")) {
            for (var file : left) {
                Files.delete(file);
            }
        }
        return new LauncherRequests(run);
    }

    /**
     * A request from the launcher.
     *
     * @param id distinguishes concurrent requests
     * @param action {@code save} or {@code load}
     * @param name the snapshot name
     */
    record Request(String id, String action, String name) {}

    /** Returns the next request, or null on timeout. Concurrent signals may be coalesced. */
    @Nullable Request await(Duration timeout) throws InterruptedException {
        var request = take();
        return request == null && signals.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)
                ? take()
                : request;
    }

    private @Nullable Request take() {
        try (var files = Files.newDirectoryStream(run, REQUEST + "*")) {
            for (var file : files) {
                var args = LINE_END.matcher(Files.readString(file)).replaceFirst("").split(" ", 2);
                Files.delete(file);
                return new Request(
                        file.getFileName().toString().substring(REQUEST.length()),
                        args[0],
                        args.length == 1 ? "" : args[1]);
            }
        } catch (IOException e) {
            LOG.warn("Failed to read a launcher request: {}", e.toString());
        }
        return null;
    }

    /**
     * Writes the response file atomically: a line with 0 or 1, then the message for the user. On a
     * full disk the response is lost, but the cluster keeps running.
     */
    private void respond(Request request, int code, String text) {
        var scratch = run.resolve(RESPONSE + request.id() + ".new");
        try {
            Files.writeString(scratch, code + "\n" + text + "\n");
            Files.move(
                    scratch,
                    run.resolve(RESPONSE + request.id()),
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn(
                    "Failed to write the response to a launcher request ({}): {}",
                    text,
                    e.toString());
        }
    }

    void succeed(Request request, String text) {
        respond(request, 0, text);
    }

    void reject(Request request, Exception reason) {
        respond(request, 1, "kaptan: " + reason.getMessage());
    }

    @Override
    public void close() {
        Signal.handle(new Signal(SIGNAL), previousHandler);
    }
}
