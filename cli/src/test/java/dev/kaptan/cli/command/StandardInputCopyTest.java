package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;

class StandardInputCopyTest {

    private final InputStream original = System.in;

    @AfterEach
    void restore() {
        System.setIn(original);
    }

    private static Invocation parse(List<String> arguments) {
        return new Invocation(
                KaptanCommand.parserFor(arguments).parseArgs(arguments.toArray(String[]::new)));
    }

    private static Invocation parse(String line, String input) {
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        return parse(List.of(line.split(" ")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "image load -",
                "restore -",
                "up --from -",
                "why me create -f -",
                "rehearse old -"
            })
    void aCommandGetsACopyThatEndsWithIt(String line) throws IOException {
        var arguments = new StandardInputCopy(parse(line, "piped")).create();
        var copy = Path.of(arguments.getLast());
        assertThat(copy).hasContent("piped");

        new StandardInputCopy(parse(arguments)).close();

        assertThat(copy).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup -", "restore a --passphrase-file -", "up --config=-"})
    void neitherAnOutputNorAPasswordIsCopied(String line) throws IOException {
        assertThat(new StandardInputCopy(parse(line, "piped")).create()).isNull();
    }

    @Test
    void aClusterFileComesFromAPipe() throws IOException {
        assertThat(
                        parse(
                                        "up --config=-",
                                        "{apiVersion: kaptan.dev/v1alpha1, kind: Cluster, nodes:"
                                                + " 3}")
                                .withoutClusterFile())
                .contains("--nodes=3");
    }

    @Test
    void onlyOneFileCanBeTheStandardInput() {
        assertThatThrownBy(new StandardInputCopy(parse("up --config - --from -", ""))::create)
                .hasMessageContaining("only one file");
    }
}
