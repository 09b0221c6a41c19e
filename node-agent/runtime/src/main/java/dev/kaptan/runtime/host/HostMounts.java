package dev.kaptan.runtime.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kaptan.runtime.cgroup.RootCommands;
import dev.kaptan.service.Program;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Inspects and changes the host's mounts. Mounting requires privileges that not every agent has.
 */
public final class HostMounts {

    static final Path MOUNTINFO = Path.of("/proc/self/mountinfo");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private HostMounts() {}

    /** Runs {@code mount} with these options. Returns the error, or null on success. */
    public static @Nullable String mount(String... options) throws IOException {
        return mountWith(null, options);
    }

    /**
     * Like {@link #mount}.
     *
     * @param helper runs the program for a process without root; null to run it directly
     */
    public static @Nullable String mountWith(@Nullable RootCommands helper, String... options) {
        return run(
                helper,
                Stream.concat(Stream.of("mount"), Stream.of(options)).toArray(String[]::new));
    }

    /**
     * Returns whether this exact path is a mount point. Does not access the mount, which may be on
     * an unresponsive server.
     */
    public static boolean isMountPoint(Path target) throws IOException {
        var parent = target.toAbsolutePath().resolveSibling("");
        return Files.isDirectory(parent)
                && below(parent).contains(parent.toRealPath().resolve(target.getFileName()));
    }

    /**
     * Makes a directory a shared mount, so that mounts inside it propagate between all containers
     * that use it. Returns the error, or null on success. Synchronized, so that it is not mounted
     * twice.
     */
    public static synchronized @Nullable String makeShared(Path directory) throws IOException {
        if (containing(read(MOUNTINFO), directory.toRealPath()).filter(Entry::shared).isPresent()) {
            return null;
        }
        var place = directory.toString();
        var failure = isMountPoint(directory) ? null : mount("--bind", place, place);
        return failure == null ? mount("--make-shared", place) : failure;
    }

    /**
     * A line of {@code mountinfo} (proc_pid_mountinfo(5)).
     *
     * @param source the device, and the directory of its file system that is mounted
     * @param options those of the file system, separated by commas
     */
    record Entry(String id, String source, Path point, List<String> tags, String options) {

        boolean shared() {
            return has("shared:");
        }

        private boolean has(String prefix) {
            return tags.stream().anyMatch(tag -> tag.startsWith(prefix));
        }
    }

    /**
     * Returns whether mounts in a directory propagate to other namespaces, and not only from them.
     */
    public static boolean isSourceOfPropagation(Path directory) throws IOException {
        return containing(read(MOUNTINFO), directory.toRealPath())
                .filter(mount -> mount.shared() && !mount.has("master:"))
                .isPresent();
    }

    /**
     * Returns the upper directory of a process's root; null if that is no overlay, or the process
     * has exited.
     */
    public static @Nullable Path writableLayerOf(long pid) {
        var key = "upperdir=";
        try {
            return containing(read(Path.of("/proc/" + pid + "/mountinfo")), Path.of("/")).stream()
                    .flatMap(root -> Stream.of(root.options().split(",")))
                    .filter(option -> option.startsWith(key))
                    .map(option -> path(unescaped(option.substring(key.length()))))
                    .findFirst()
                    .orElse(null);
        } catch (IOException exited) {
            return null;
        }
    }

    /** Reads bytes and not text, because a mount point need not be valid in any encoding. */
    static List<Entry> read(Path mountinfo) throws IOException {
        return Stream.of(Files.readString(mountinfo, ISO_8859_1).split("\n", -1))
                .filter(line -> !line.isEmpty())
                .map(line -> List.of(line.split(" ", -1)))
                .map(fields ->
                        new Entry(
                                fields.getFirst(),
                                fields.get(2) + " " + fields.get(3),
                                path(unescaped(fields.get(4))),
                                fields.subList(6, fields.indexOf("-")),
                                fields.getLast()))
                .toList();
    }

    /** Returns the mount that contains a path without symbolic links. */
    static Optional<Entry> containing(List<Entry> mounts, Path real) {
        return mounts.reversed().stream()
                .filter(mount -> real.startsWith(mount.point()))
                .max(Comparator.comparing(mount -> mount.point().getNameCount()));
    }

    /**
     * Unmounts everything below a directory, innermost first. A directory may be deleted only after
     * this, because the mounts may contain host files.
     */
    public static void unmountBelow(Path directory) throws IOException {
        unmountBelow(directory, null);
    }

    /** Like {@link #unmountBelow(Path)}, with a helper as for {@link #mountWith}. */
    public static void unmountBelow(Path directory, @Nullable RootCommands helper)
            throws IOException {
        for (var mounted : below(directory).reversed()) {
            var failure = run(helper, "umount", mounted.toString());
            if (failure != null) {
                throw new IOException("cannot unmount " + mounted + ": " + failure);
            }
        }
    }

    /**
     * Like {@link #unmountBelow}, but lazily, so it also works for busy mounts: they disappear
     * immediately, and their current users keep them until they exit.
     */
    public static void detachBelow(Path directory) throws IOException {
        for (var mounted : below(directory).reversed()) {
            run(null, "umount", "--lazy", mounted.toString());
        }
        var left = below(directory);
        if (!left.isEmpty()) {
            throw new IOException("cannot unmount " + left.getLast());
        }
    }

    /**
     * Returns the mount points below a directory, in the kernel's order: parents before their
     * submounts.
     */
    private static List<Path> below(Path directory) throws IOException {
        if (!Files.exists(MOUNTINFO) || !Files.exists(directory)) {
            return List.of();
        }
        var real = directory.toRealPath(); // the kernel lists real paths
        return read(MOUNTINFO).stream()
                .map(Entry::point)
                .filter(path -> path.startsWith(real))
                .toList();
    }

    /** Returns the path with one byte for each character. Only a URI bypasses the locale. */
    private static Path path(String bytes) {
        var encoded = HexFormat.of().withPrefix("%").formatHex(bytes.getBytes(ISO_8859_1));
        return Path.of(URI.create("file:///" + encoded));
    }

    /** Decodes the octal escapes that the kernel uses for whitespace and backslashes. */
    private static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(escape -> {
                    char c = (char) Integer.parseInt(escape.group(1), 8);
                    return c == '\\' ? "\\\\" : String.valueOf(c);
                });
    }

    private static @Nullable String run(@Nullable RootCommands helper, String... command) {
        if (helper != null) {
            try {
                helper.runAsRoot(List.of(command));
                return null;
            } catch (IOException e) {
                return String.valueOf(e.getMessage());
            }
        }
        var result = Program.of(command).timeout(TIMEOUT).run();
        return result.succeeded() ? null : result.output().strip();
    }
}
