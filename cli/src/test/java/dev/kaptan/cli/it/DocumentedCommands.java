package dev.kaptan.cli.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The commands of a page in {@code docs/}: its {@code sh} blocks, and the lines of its {@code
 * console} blocks that have a prompt. testing/README.md describes the comments before a block.
 *
 * @param script empty if no command can be run
 * @param expected what the commands must print, in this order
 */
record DocumentedCommands(String script, List<String> expected) {

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)((?:^ *<!-- [^\n]* -->\n)*)^ *```(\\w*)\n(.*?)^ *```");
    private static final Pattern MARK = Pattern.compile("<!-- ([a-z ]+): (.*) -->");

    static DocumentedCommands of(Path page) throws IOException {
        var script = new StringBuilder();
        var expected = new ArrayList<String>();
        for (var block : BLOCK.matcher(Files.readString(page)).results().toList()) {
            var commands = commandsOf(block.group(2), block.group(3));
            for (var mark : MARK.matcher(block.group(1)).results().toList()) {
                var value = mark.group(2);
                switch (mark.group(1)) {
                    case "not run" -> commands = "";
                    case "given" -> script.append(value.replace(" && ", "\n")).append('\n');
                    case "saved as" ->
                            commands =
                                    "cat >%s <<'END_OF_BLOCK'\n%sEND_OF_BLOCK\n"
                                            .formatted(value, block.group(3));
                    case "exit code" ->
                            commands =
                                    "code=0; { %s} || code=$?; [ $code = %s ]\n"
                                            .formatted(commands, value);
                    case "needs" ->
                            commands =
                                    "if %s >/dev/null 2>&1; then\n%sfi\n"
                                            .formatted(value, commands);
                    case "prints" -> expected.add(value);
                    default -> throw new IllegalArgumentException(page + ": " + mark.group());
                }
            }
            script.append(commands);
        }
        return new DocumentedCommands(script.toString(), expected);
    }

    private static String commandsOf(String language, String block) {
        return switch (language) {
            case "sh", "bash" -> block;
            case "console" ->
                    block.lines()
                            .filter(line -> line.startsWith("$ "))
                            .map(line -> line.substring(2) + "\n")
                            .collect(Collectors.joining());
            default -> "";
        };
    }
}
