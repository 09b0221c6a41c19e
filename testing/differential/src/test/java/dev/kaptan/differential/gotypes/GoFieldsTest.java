package dev.kaptan.differential.gotypes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.builtin.OpenApiDefinitions;
import dev.kaptan.differential.Recordings;
import dev.kaptan.differential.UpstreamControlPlane;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Checks the table that decides which empty values Kaptan keeps, drops or writes against the types
 * in upstream's API server.
 */
@Tag("integration")
class GoFieldsTest {
    private static final Path TABLE =
            Path.of("../../libraries/api-model/src/main/kinds/go-fields.txt");
    private static final String HEADER =
            """
            # How Go encodes each field of upstream's API types. GoFieldsTest reads this from kube-apiserver; do not edit it.
            #   name    omitted when empty, zero or false
            #   name*   a pointer: omitted when unset, and kept when it is empty, zero or false
            #   name!   always written
            #   name*!  a pointer that is written as null when unset
            """;

    @Test
    void theTableMatchesUpstreamsTypes() throws IOException {
        var table = new StringBuilder(HEADER);
        new GoBinary(UpstreamControlPlane.binary("kube-apiserver"))
                .structs("k8s.io/")
                .forEach((type, fields) -> {
                    var definition = type.replaceFirst("^k8s.io", "io.k8s").replace('/', '.');
                    if (OpenApiDefinitions.has(definition) && !fields.isEmpty()) {
                        table.append(
                                fields.stream()
                                        .map(GoFieldsTest::describe)
                                        .collect(Collectors.joining(" ", definition + " ", "\n")));
                    }
                });
        if (Recordings.isRewriting()) {
            Files.writeString(TABLE, table);
        }
        assertThat(TABLE)
                .as("rewrite it with -Dkaptan.rewrite=golden")
                .hasContent(table.toString());
    }

    /** {@code omitempty} has no effect on a struct that is not behind a pointer. */
    private static String describe(GoBinary.Field field) {
        var tag = List.of(field.jsonTag().split(","));
        boolean isOmitted =
                tag.contains("omitzero") || tag.contains("omitempty") && !field.isStruct();
        return tag.getFirst() + (field.isPointer() ? "*" : "") + (isOmitted ? "" : "!");
    }
}
