package dev.kaptan.runtime.builtin;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kaptan.service.Sha256;

import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An image that Kaptan generates instead of pulling it from a registry. Change the image's tag
 * whenever one of its programs changes.
 */
public enum BuiltInImage {
    /** The sandbox (pause) image. It also contains the relay program for port forwarding. */
    PAUSE(
            "kaptan.dev/pause:3",
            new Program("pause", PauseProgram::write, 0),
            new Program("relay", RelayProgram::write, RelayProgram.RESERVED)),

    /** Serves a web page that shows its Pod's name, for hosts without registry access. */
    HELLO("kaptan.dev/hello:1", new Program("hello", HelloProgram::write, HelloProgram.RESERVED));

    /**
     * An executable in the image.
     *
     * @param reserved bytes of memory reserved after the program
     */
    private record Program(String name, Consumer<Assembler> code, int reserved) {
        byte[] executable(String architecture) {
            return ElfWriter.of(architecture, code, reserved);
        }
    }

    private final String reference;

    /** The executables in the image. The first is the entrypoint. */
    private final List<Program> programs;

    BuiltInImage(String reference, Program... programs) {
        this.reference = reference;
        this.programs = List.of(programs);
    }

    /** Returns the built-in image with this reference, if any. */
    public static Optional<BuiltInImage> of(String reference) {
        return Arrays.stream(values())
                .filter(image -> image.reference.equals(reference))
                .findFirst();
    }

    public String reference() {
        return reference;
    }

    byte[] executable(String architecture, String program) {
        return programs.stream()
                .filter(candidate -> candidate.name().equals(program))
                .findFirst()
                .orElseThrow()
                .executable(architecture);
    }

    /**
     * Returns a reproducible archive for {@code docker load} (Docker image specification v1.2).
     *
     * @param architecture the Go architecture name
     */
    public byte[] archive(String architecture) {
        byte[] layer =
                tar(
                        0755,
                        programs.stream()
                                .map(program ->
                                        Map.entry(program.name(), program.executable(architecture)))
                                .toList());
        byte[] config = config(architecture, Sha256.hex(layer)).getBytes(UTF_8);
        String configName = Sha256.hex(config) + ".json";
        String manifest =
                """
                [{"Config":"%s","RepoTags":["%s"],"Layers":["layer.tar"]}]\
                """
                        .formatted(configName, reference);
        return tar(
                0644,
                List.of(
                        Map.entry(configName, config),
                        Map.entry("layer.tar", layer),
                        Map.entry("manifest.json", manifest.getBytes(UTF_8))));
    }

    private String config(String architecture, String layerDigest) {
        return """
        {"architecture":"%s","os":"linux","created":"1970-01-01T00:00:00Z",\
        "config":{"Entrypoint":["/%s"]},\
        "rootfs":{"type":"layers","diff_ids":["sha256:%s"]},\
        "history":[{"created":"1970-01-01T00:00:00Z","created_by":"kaptan"}]}\
        """
                .formatted(architecture, programs.getFirst().name(), layerDigest);
    }

    private static byte[] tar(int mode, List<Map.Entry<String, byte[]>> files) {
        var bytes = new ByteArrayOutputStream();
        try (var archive = new TarArchiveOutputStream(bytes)) {
            for (var file : files) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setMode(mode);
                entry.setModTime(0);
                entry.setSize(file.getValue().length);
                archive.putArchiveEntry(entry);
                archive.write(file.getValue());
                archive.closeArchiveEntry();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }
}
