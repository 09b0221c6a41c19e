package dev.kaptan.network.proxy;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs operations directly on this host, in the calling thread's network namespace. */
public final class DirectPrivilegedHostAccess implements PrivilegedHostAccess {

    private static final long TIMEOUT_SECONDS = 60;

    private final List<Path> directories;

    /** Looks up programs on the {@code PATH} and in the usual system directories for root. */
    public DirectPrivilegedHostAccess() {
        this(List.of());
    }

    /**
     * Looks up programs in the given directories first, then on the {@code PATH} and in the system
     * directories.
     */
    public DirectPrivilegedHostAccess(List<Path> first) {
        var path = System.getenv().getOrDefault("PATH", "") + ":/usr/sbin:/sbin";
        var others = Stream.of(path.split(":")).filter(each -> each.startsWith("/")).map(Path::of);
        this.directories = Stream.concat(first.stream(), others).toList();
    }

    private ProcessBuilder process(List<String> command) throws IOException {
        var name = command.getFirst();
        var program =
                directories.stream()
                        .map(directory -> directory.resolve(name))
                        .filter(file -> Files.isExecutable(file) && Files.isRegularFile(file))
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("the program " + name + " is not installed"));
        return new ProcessBuilder(
                Stream.concat(Stream.of(program.toString()), command.stream().skip(1)).toList());
    }

    @Override
    public String runNft(String script) throws IOException, InterruptedException {
        var process = process(List.of("nft", "-f", "-")).redirectErrorStream(true).start();
        try {
            try (var input = process.getOutputStream()) {
                input.write(script.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                // nft exited before reading the whole script. Its output, read below, has the
                // reason.
            }
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException(firstLine(output));
            }
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    private static String firstLine(String output) {
        return output.strip().lines().findFirst().orElse("nft failed without output");
    }

    @Override
    public @Nullable String output(List<String> command) throws InterruptedException {
        try {
            var process = process(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return process.waitFor() == 0 ? output : null;
        } catch (IOException e) {
            return null; // the program is not installed
        }
    }

    @Override
    public void setKernelFlag(Path file, boolean on) throws IOException {
        Files.writeString(file, on ? "1" : "0");
    }
}
