package dev.kaptan.differential.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.function.DoubleSupplier;

/**
 * The directory that a scenario's containers mount at {@code /t}. It has the results that probes
 * and hooks are to give, and the log of what happened in the containers.
 *
 * @param uptime the seconds of {@code /proc/uptime}, with which each line of the log starts
 */
record Workspace(Path directory, DoubleSupplier uptime) {

    /** A line of the log. */
    record Note(double time, String container, String text) {
        String kind() {
            return text.split(" ", 2)[0];
        }

        String detail() {
            return text.substring(kind().length()).strip();
        }
    }

    /** Creates the directory. Containers of any user can write to the log. */
    Workspace create() {
        try {
            Files.createDirectories(directory);
            for (var script : List.of("run", "handle")) {
                write(
                        script,
                        Files.readString(NodeScenario.DIRECTORY.resolve("shared").resolve(script)));
            }
            write("log", "");
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a file atomically, because a handler may be reading it. */
    void write(String name, String text) {
        try {
            var next = Files.writeString(directory.resolve(name + ".new"), text);
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwxrwxrwx"));
            Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    long logSize() {
        return directory.resolve("log").toFile().length();
    }

    boolean has(String name) {
        return Files.exists(directory.resolve(name));
    }

    private String read(String name) {
        try {
            return Files.readString(directory.resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void note(String container, String text) {
        try {
            Files.writeString(
                    directory.resolve("log"),
                    uptime.getAsDouble() + " " + container + " " + text + "\n",
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Note> notes() {
        var log = read("log");
        return log.substring(0, log.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", 3))
                .map(words -> new Note(Double.parseDouble(words[0]), words[1], words[2]))
                .toList();
    }

    int count(String container, String kind) {
        return (int)
                notes().stream()
                        .filter(note ->
                                note.container().equals(container) && note.kind().equals(kind))
                        .count();
    }

    /** Returns the result that a handler has now, as the script {@code handle} does. */
    String result(String container, String handler) {
        return nth(
                List.of(read(container + "." + handler).strip().split(" ")),
                count(container, "start") - 1);
    }

    /** Returns the element at the index, or the nearest one. */
    static String nth(List<String> values, int index) {
        return values.get(Math.clamp(index, 0, values.size() - 1));
    }
}
