package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Checks the {@code kaptan} commands in the documentation's code blocks against the parser. */
class DocumentedCommandsTest {

    private static final Pattern BLOCK =
            Pattern.compile("```(?:sh|console)\n(.*?)```", Pattern.DOTALL);
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?:^|[ (]|\\./)kaptan (?!kubectl )([^|&>)#\n]+)");

    @Test
    void everyCommandParses() throws IOException {
        var commands = new ArrayList<String>();
        try (var files = Files.walk(Path.of("../docs"), 2)) {
            for (var page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                BLOCK.matcher(Files.readString(page).replace("\\\n", " "))
                        .results()
                        .flatMap(block -> COMMAND.matcher(block.group(1)).results())
                        .forEach(command -> commands.add(command.group(1).strip()));
            }
        }
        assertThat(commands)
                .isNotEmpty()
                .allSatisfy(command ->
                        assertThatCode(() ->
                                        parse(command.replaceAll("'[^']*'", "quoted").split(" +")))
                                .as(command)
                                .doesNotThrowAnyException());
    }

    private static void parse(String... arguments) {
        KaptanCommand.parserFor(List.of(arguments)).parseArgs(arguments);
    }
}
