package dev.kaptan.build.compiler;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs javac for {@code tools/jdk/javac}, so that a build loads and warms up javac and Error Prone
 * once, and not for each module (ADR 131).
 *
 * <p>A request is two lines: the secret, and the path of an argument file as Maven writes it. The
 * response is javac's exit code on one line, followed by its output. If there is none, the client
 * runs javac itself.
 */
public final class CompilerServer {

    private static final int POLL_MILLIS = 200;
    private static final int REQUEST_TIMEOUT_MILLIS = 60_000;

    /** Maven may be a daemon, or run tests for an hour. The next client starts another server. */
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(5);

    private final String secret = UUID.randomUUID() + "\n";
    private final Map<String, ClassLoader> plugins = new ConcurrentHashMap<>();
    private final AtomicInteger active = new AtomicInteger();

    private CompilerServer() {}

    /**
     * Serves until its owner exits, or it is idle.
     *
     * @param args a private directory. It gets the file {@code address}, with the port and the
     *     secret, and is deleted at the end. Then the pid of the owner, which by default is the JVM
     *     that has started this one
     */
    public static void main(String[] args) throws IOException {
        var address = Path.of(args[0], "address");
        Path.of(args[0]).toFile().deleteOnExit();
        address.toFile().deleteOnExit();
        var owner =
                args.length > 1
                        ? ProcessHandle.of(Long.parseLong(args[1])).orElseThrow()
                        : nearestJvm(ProcessHandle.current());
        new CompilerServer().serve(address, owner);
    }

    private static ProcessHandle nearestJvm(ProcessHandle process) {
        var parent = process.parent().orElseThrow();
        return parent.info().command().orElse("").endsWith("/java") ? parent : nearestJvm(parent);
    }

    private void serve(Path address, ProcessHandle owner) throws IOException {
        try (var listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
            listener.setSoTimeout(POLL_MILLIS);
            Files.writeString(address, listener.getLocalPort() + " " + secret);
            long idleMillis = 0;
            while (owner.isAlive() && idleMillis < IDLE_TIMEOUT.toMillis()) {
                try {
                    var client = listener.accept();
                    idleMillis = 0;
                    Thread.ofPlatform().daemon().start(() -> respond(client));
                } catch (SocketTimeoutException noClient) {
                    idleMillis = active.get() > 0 ? 0 : idleMillis + POLL_MILLIS;
                }
            }
        }
    }

    private void respond(Socket client) {
        active.incrementAndGet();
        try (client) {
            client.setSoTimeout(REQUEST_TIMEOUT_MILLIS);
            var in = client.getInputStream();
            if (MessageDigest.isEqual(secret.getBytes(UTF_8), in.readNBytes(secret.length()))) {
                var file = Path.of(new BufferedReader(new InputStreamReader(in, UTF_8)).readLine());
                var output = new StringWriter();
                int code = compile(arguments(file), output) ? 0 : 1;
                client.getOutputStream().write((code + "\n" + output).getBytes(UTF_8));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            active.decrementAndGet();
        }
    }

    /** Each line is one argument, in quotes. */
    private static List<String> arguments(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.substring(1, line.length() - 1))
                .toList();
    }

    private boolean compile(List<String> arguments, Writer output) throws IOException {
        var sources = arguments.stream().filter(each -> each.endsWith(".java")).toList();
        var options = arguments.stream().filter(each -> !each.endsWith(".java")).toList();
        var javac = ToolProvider.getSystemJavaCompiler();
        var encodingErrors = new DiagnosticCollector<JavaFileObject>();
        try (var files = javac.getStandardFileManager(encodingErrors, null, UTF_8)) {
            var units = files.getJavaFileObjectsFromStrings(sources);
            boolean compiled =
                    javac.getTask(output, new SharedPlugins(files), null, options, null, units)
                            .call();
            for (var error : encodingErrors.getDiagnostics()) {
                output.append(error + "\n");
                compiled &= error.getKind() != Diagnostic.Kind.ERROR;
            }
            return compiled;
        }
    }

    /** Gives all compilations with the same processor path the same classes. */
    private final class SharedPlugins extends ForwardingJavaFileManager<StandardJavaFileManager> {

        SharedPlugins(StandardJavaFileManager files) {
            super(files);
        }

        @Override
        public ClassLoader getClassLoader(Location location) {
            if (location != StandardLocation.ANNOTATION_PROCESSOR_PATH) {
                return super.getClassLoader(location);
            }
            var path = new StringJoiner(File.pathSeparator);
            fileManager.getLocationAsPaths(location).forEach(jar -> path.add(jar.toString()));
            var shared =
                    plugins.computeIfAbsent(path.toString(), _ -> super.getClassLoader(location));
            return new ClassLoader(shared) {}; // javac would close the shared one
        }
    }
}
