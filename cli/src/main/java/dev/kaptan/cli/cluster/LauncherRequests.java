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
 * What the launcher asks of a running cluster: it writes {@code run/request-ID}, sends the signal
 * {@value #SIGNAL}, and waits for {@code run/answer-ID}. So a cluster at rest costs nothing, and a
 * command no start of a JVM.
 */
final class LauncherRequests implements AutoCloseable {

    static final String SIGNAL = "USR1";

    private static final Logger LOG = LoggerFactory.getLogger(LauncherRequests.class);
    private static final String REQUEST = "request-";
    private static final String ANSWER = "answer-";
    private static final Pattern LINE_END = Pattern.compile("\\n\\z");

    private final Path run;
    private final Semaphore signals = new Semaphore(0);
    private final SignalHandler before;

    private LauncherRequests(Path run) {
        this.run = run;
        this.before = Signal.handle(new Signal(SIGNAL), signal -> signals.release());
    }

    /** Hears requests from now on; what an earlier process was asked for is forgotten. */
    static LauncherRequests of(Path dataDirectory) throws IOException {
        var run = Files.createDirectories(dataDirectory.resolve("run"));
        try (var left = Files.newDirectoryStream(run, "{" + REQUEST + "," + ANSWER + "}*")) {
            for (var file : left) {
                Files.delete(file);
            }
        }
        return new LauncherRequests(run);
    }

    /**
     * @param id tells apart those who ask at the same time
     * @param action {@code save} or {@code load}
     * @param name of a snapshot
     */
    record Request(String id, String action, String name) {}

    /** The next request; null if none comes in time. Signals that come together may be one. */
    @Nullable Request await(Duration longest) throws InterruptedException {
        var request = take();
        return request == null && signals.tryAcquire(longest.toMillis(), TimeUnit.MILLISECONDS)
                ? take()
                : request;
    }

    private @Nullable Request take() {
        try (var files = Files.newDirectoryStream(run, REQUEST + "*")) {
            for (var file : files) {
                var words = LINE_END.matcher(Files.readString(file)).replaceFirst("").split(" ", 2);
                Files.delete(file);
                return new Request(
                        file.getFileName().toString().substring(REQUEST.length()),
                        words[0],
                        words.length == 1 ? "" : words[1]);
            }
        } catch (IOException e) {
            LOG.warn("a request cannot be read: {}", e.toString());
        }
        return null;
    }

    /**
     * The file appears whole: a first line with 0 or 1, and what users read. A full disk costs the
     * answer, not the cluster.
     */
    private void answer(Request request, int code, String text) {
        var scratch = run.resolve(ANSWER + request.id() + ".new");
        try {
            Files.writeString(scratch, code + "\n" + text + "\n");
            Files.move(
                    scratch,
                    run.resolve(ANSWER + request.id()),
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            LOG.warn("a request cannot be answered ({}): {}", text, e.toString());
        }
    }

    void succeeded(Request request, String text) {
        answer(request, 0, text);
    }

    void refused(Request request, Exception reason) {
        answer(request, 1, "kaptan: " + reason.getMessage());
    }

    @Override
    public void close() {
        Signal.handle(new Signal(SIGNAL), before);
    }
}
