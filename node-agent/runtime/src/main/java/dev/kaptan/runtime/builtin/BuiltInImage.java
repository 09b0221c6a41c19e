package dev.kaptan.runtime.builtin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An image that Kaptan generates instead of pulling it from a registry. A changed program needs a
 * new tag.
 */
public enum BuiltInImage {
    /** Holds the namespaces of a sandbox, and can connect to ports in them. */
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

    /** The first program is the entrypoint. */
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
        var files = new TarWriter();
        programs.forEach(
                program -> files.file(program.name(), 0755, program.executable(architecture)));
        byte[] layer = files.end();
        byte[] config = config(architecture, sha256(layer)).getBytes(UTF_8);
        String configName = sha256(config) + ".json";
        String manifest =
                """
                [{"Config":"%s","RepoTags":["%s"],"Layers":["layer.tar"]}]\
                """
                        .formatted(configName, reference);
        return new TarWriter()
                .file(configName, 0644, config)
                .file("layer.tar", 0644, layer)
                .file("manifest.json", 0644, manifest.getBytes(UTF_8))
                .end();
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

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
