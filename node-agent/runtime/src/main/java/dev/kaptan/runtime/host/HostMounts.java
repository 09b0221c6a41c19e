package dev.kaptan.runtime.host;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Mounts of the host. Making them needs rights that not every agent has. */
public final class HostMounts {

    private static final Path TABLE = Path.of("/proc/self/mounts");

    /** Of each mount: id, parent, device, root, place, options, then tags until a hyphen. */
    private static final Path INFORMATION = Path.of("/proc/self/mountinfo");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final int SECONDS = 10;

    private HostMounts() {}

    /** Runs {@code mount} with these options. Returns why it could not be done, or null. */
    public static @Nullable String mount(String... options) throws IOException {
        var command = new String[options.length + 1];
        command[0] = "mount";
        System.arraycopy(options, 0, command, 1, options.length);
        return run(command);
    }

    /**
     * Whether something is mounted at this place itself. Does not touch what is mounted, which may
     * be on a server that does not answer.
     */
    public static boolean has(Path target) throws IOException {
        var parent = target.toAbsolutePath().resolveSibling("");
        return Files.isDirectory(parent)
                && below(parent).contains(parent.toRealPath().resolve(target.getFileName()));
    }

    /**
     * Lets containers that share a directory mount something in it for all others to see, and see
     * what others mount there. Returns why that could not be done, or null. One at a time, or two
     * would mount it twice.
     */
    public static synchronized @Nullable String share(Path directory) throws IOException {
        if (isShared(directory.toRealPath())) {
            return null;
        }
        var place = directory.toString();
        var failure = mount("--bind", place, place);
        return failure == null ? mount("--make-shared", place) : failure;
    }

    /** Asks the mount that a path lies in: the last one of those whose place is the longest. */
    private static boolean isShared(Path real) throws IOException {
        Path longest = Path.of("/");
        boolean shared = false;
        for (var line : Files.readAllLines(INFORMATION)) {
            var fields = line.split(" ");
            var place = Path.of(unescaped(fields[4]));
            if (real.startsWith(place) && place.getNameCount() >= longest.getNameCount()) {
                longest = place;
                shared =
                        Arrays.stream(fields, 6, fields.length)
                                .takeWhile(field -> !field.equals("-"))
                                .anyMatch(field -> field.startsWith("shared:"));
            }
        }
        return shared;
    }

    /**
     * Unmounts what is mounted below a directory, innermost first. A directory may only be deleted
     * after this: what is mounted there may be files of the host.
     */
    public static void removeBelow(Path directory) throws IOException {
        for (var mounted : below(directory).reversed()) {
            var failure = run("umount", mounted.toString());
            if (failure != null) {
                throw new IOException("cannot unmount " + mounted + ": " + failure);
            }
        }
    }

    /**
     * As {@link #removeBelow}, also where programs still use what is mounted: it is gone for all
     * others at once, and for them when they end.
     */
    public static void detachBelow(Path directory) throws IOException {
        for (var mounted : below(directory).reversed()) {
            run("umount", "--lazy", mounted.toString());
        }
        var left = below(directory);
        if (!left.isEmpty()) {
            throw new IOException("cannot unmount " + left.getLast());
        }
    }

    /** In the kernel's order: what is mounted on something comes after it. */
    private static List<Path> below(Path directory) throws IOException {
        if (!Files.exists(TABLE) || !Files.exists(directory)) {
            return List.of();
        }
        var real = directory.toRealPath(); // as the kernel names it
        return Files.readAllLines(TABLE).stream()
                .map(line -> Path.of(unescaped(line.split(" ")[1])))
                .filter(path -> path.startsWith(real))
                .toList();
    }

    /** The kernel writes spaces, tabs, line breaks and backslashes as octal numbers. */
    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> {
                    char c = (char) Integer.parseInt(escape.group(1), 8);
                    return c == '\\' ? "\\\\" : String.valueOf(c);
                });
    }

    private static @Nullable String run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return command[0] + " does not end";
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "interrupted";
        }
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.exitValue() == 0 ? null : said.strip();
    }
}
