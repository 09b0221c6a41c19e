package dev.kaptan.network.proxy;

import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs operations directly on this host, in the calling thread's network namespace. */
public final class DirectPrivilegedHostAccess implements PrivilegedHostAccess {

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

    private Program program(List<String> command) throws IOException {
        var name = command.getFirst();
        var program =
                directories.stream()
                        .map(directory -> directory.resolve(name))
                        .filter(file -> Files.isExecutable(file) && Files.isRegularFile(file))
                        .findFirst()
                        .orElseThrow(
                                () -> new IOException("the program " + name + " is not installed"));
        return Program.of(
                        Stream.concat(Stream.of(program.toString()), command.stream().skip(1))
                                .toList())
                .environment(
                        Map.of(
                                "PATH",
                                directories.stream()
                                        .map(Path::toString)
                                        .collect(Collectors.joining(":"))));
    }

    @Override
    public String runNft(String script) throws IOException, InterruptedException {
        var result =
                program(List.of("nft", "-f", "-"))
                        .input(script.getBytes(StandardCharsets.UTF_8))
                        .await();
        if (!result.succeeded()) {
            throw new IOException(firstLine(result.output()));
        }
        return result.output();
    }

    private static String firstLine(String output) {
        return output.strip().lines().findFirst().orElse("nft failed without output");
    }

    @Override
    public @Nullable String output(List<String> command) throws InterruptedException {
        try {
            var result = program(command).discardErrors().await();
            return result.succeeded() ? result.output() : null;
        } catch (IOException e) {
            return null; // the program is not installed
        }
    }

    @Override
    public void setKernelFlag(Path file, boolean on) throws IOException {
        Files.writeString(file, on ? "1" : "0");
    }
}
