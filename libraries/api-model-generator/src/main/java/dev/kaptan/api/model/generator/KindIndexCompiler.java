package dev.kaptan.api.model.generator;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Build entry point: reads the kind declarations and writes {@code kinds.json}, one file per
 * OpenAPI definition and one per protobuf message.
 *
 * <p>Separate files let a running server read only the definitions that it uses.
 */
public final class KindIndexCompiler {

    private static final JsonMapper JSON = new JsonMapper();

    private KindIndexCompiler() {}

    /**
     * Compiles the index, unless it exists and its inputs are unchanged.
     *
     * @param args the declarations directory, the directory with {@code messages.yaml}, the output
     *     directory, and the {@link BuildInputFingerprint} file
     */
    public static void main(String... args) throws IOException {
        if (args.length != 4) {
            throw new IllegalArgumentException(
                    "usage: KindIndexCompiler DECLARATIONS PROTOBUF OUTPUT RECORD");
        }
        Path declarations = Path.of(args[0]);
        Path protobuf = Path.of(args[1]);
        Path output = Path.of(args[2]);
        BuildInputFingerprint inputs =
                BuildInputFingerprint.of(Path.of(args[3]), output, declarations, protobuf);
        if (!inputs.isCurrent() || !Files.exists(output.resolve("kinds.json"))) {
            Files.deleteIfExists(inputs.file()); // an interrupted run must be repeated
            compile(declarations, protobuf, output);
            inputs.write();
        }
    }

    static void compile(Path declarations, Path protobuf, Path output) {
        var input = KindDeclarations.read(declarations);
        var definitions = new OpenApiDefinitionCompiler(input).compile();
        var unpublished = new UnpublishedTypes(input);
        var goFields =
                new GoFields(
                        declarations.resolve("go-fields.txt"), unpublished.goFields(), definitions);
        definitions.forEach((name, schema) ->
                goFields.describe(
                        name,
                        schema,
                        input.types()
                                .getOrDefault(name, JSON.createObjectNode())
                                .path("keptWhenEmpty")));
        write(output.resolve("kinds.json"), input.index());
        definitions.forEach((name, definition) ->
                write(output.resolve("definitions").resolve(name + ".json"), definition));
        Path messages = output.resolve("messages");
        var compiled = new ProtobufMessageCompiler(definitions, goFields).compile();
        unpublished.addMessages(compiled, goFields);
        compiled.forEach((name, message) -> write(messages.resolve(name + ".json"), message));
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
