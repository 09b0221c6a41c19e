package dev.kaptan.runtime.builtin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** An image that is in no registry. A new program gets a new tag. */
public enum BuiltInImage {
    /** Holds the namespaces of a sandbox, and can connect with ports in them. */
    PAUSE(
            "kaptan.dev/pause:3",
            new Program("pause", PauseProgram::write, 0),
            new Program("relay", RelayProgram::write, RelayProgram.RESERVED)),

    /** A web page that names its Pod, for machines that reach no registry. */
    HELLO("kaptan.dev/hello:1", new Program("hello", HelloProgram::write, HelloProgram.RESERVED));

    /**
     * @param reserved bytes of memory behind the program
     */
    private record Program(String name, Consumer<Assembler> code, int reserved) {
        byte[] executable(String architecture) {
            return ElfWriter.of(architecture, code, reserved);
        }
    }

    private final String reference;

    /** The first is the one that containers run. */
    private final List<Program> programs;

    BuiltInImage(String reference, Program... programs) {
        this.reference = reference;
        this.programs = List.of(programs);
    }

    /** The built-in image of this reference, which needs no registry. */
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
     * The image as {@code docker load} takes it (Docker image specification v1.2), the same bytes
     * every time.
     *
     * @param architecture as Go names it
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
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
