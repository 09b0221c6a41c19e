package dev.kaptan.api.model.generator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Entry point of the build: reads declarations, writes {@code kinds.json}, one file a definition
 * and one a protobuf message.
 *
 * <p>A definition is its own file, so that a running server reads what it uses and nothing else.
 */
public final class KindIndexCompiler {

    private static final JsonMapper JSON = new JsonMapper();

    private KindIndexCompiler() {}

    /**
     * Does nothing where the index is there and everything that it was compiled from is unchanged.
     *
     * @param args the folder of declarations, that of what protobuf's descriptors do not say, the
     *     folder to write to, the file that records what the index was compiled from
     */
    public static void main(String... args) throws IOException {
        if (args.length != 4) {
            throw new IllegalArgumentException(
                    "usage: IndexCompiler DECLARATIONS PROTOBUF OUTPUT RECORD");
        }
        Path declarations = Path.of(args[0]);
        Path protobuf = Path.of(args[1]);
        Path output = Path.of(args[2]);
        BuildInputFingerprint inputs = BuildInputFingerprint.of(Path.of(args[3]), declarations, protobuf);
        if (!inputs.isCurrent() || !Files.exists(output.resolve("kinds.json"))) {
            compile(declarations, protobuf, output);
            inputs.write();
        }
    }

    static void compile(Path declarations, Path protobuf, Path output) {
        var input = KindDeclarations.read(declarations);
        var definitions = new OpenApiDefinitionCompiler(input).compile();
        var zeroValues = new SignificantZeroValues(KindDeclarations.parse(protobuf.resolve("zero-values.yaml")));
        definitions.forEach(zeroValues::addOmitted);
        write(output.resolve("kinds.json"), input.index());
        definitions.forEach((name, definition) ->
                write(output.resolve("definitions").resolve(name + ".json"), definition));
        Path messages = output.resolve("messages");
        new ProtobufMessageCompiler(definitions, zeroValues)
                .compile()
                .forEach((name, message) -> write(messages.resolve(name + ".json"), message));
        KindDeclarations.parse(protobuf.resolve("messages.yaml"))
                .properties()
                .forEach(message ->
                        write(messages.resolve(message.getKey() + ".json"), message.getValue()));
    }

    private static void write(Path file, JsonNode content) {
        try {
            Files.createDirectories(file.getParent());
            Files.write(file, JSON.writeValueAsBytes(content));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
