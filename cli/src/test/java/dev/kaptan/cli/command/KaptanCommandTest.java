package dev.kaptan.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.datadir.ClusterSetting;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.net.ssl.SSLHandshakeException;

class KaptanCommandTest {

    private static final Path REFERENCE = Path.of("../docs/reference/cli.md");

    private static final List<String> SELECTORS = List.of("--name", "--data-dir");
    private static final List<String> CLUSTER_OPTIONS =
            Stream.of(ClusterSetting.values()).map(setting -> "--" + setting.key()).toList();

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private int run(String line) {
        var arguments = line.split(" ");
        return KaptanCommand.parserFor(List.of(arguments))
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .execute(arguments);
    }

    private static Stream<CommandSpec> visible(CommandLine parent) {
        return parent.getSubcommands().values().stream()
                .filter(child -> !child.getCommandSpec().usageMessage().hidden())
                .flatMap(child -> Stream.concat(Stream.of(child.getCommandSpec()), visible(child)));
    }

    private static Stream<ArgSpec> arguments(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(),
                        command.options().stream().filter(option -> !option.usageHelp()))
                .filter(argument -> !argument.hidden());
    }

    @Test
    void aCommandSaysWhatItNeedsOfItsClusterUnlessItNeedsOnlyCredentials() {
        assertThat(
                        KaptanCommand.parser().getSubcommands().values().stream()
                                .map(CommandLine::getCommandSpec))
                .filteredOn(each ->
                        !each.usageMessage().hidden()
                                && !each.userObject()
                                        .getClass()
                                        .isAnnotationPresent(ClusterAccess.class))
                .extracting(CommandSpec::name)
                .containsExactlyInAnyOrder(
                        "completion",
                        "env",
                        "envtest",
                        "explore",
                        "help",
                        "kubeconfig",
                        "kubectl",
                        "list",
                        "login",
                        "rehearse",
                        "version");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status --endpoints",
                "migrate-state --to=a:1 --from",
                "login --client-id=a --issuer-url"
            })
    void aMalformedUrlIsTheUsersMistake(String command) {
        var arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.add("https://a b");

        var result = CommandUnderTest.run(arguments);

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).contains("'https://a b");
    }

    @Test
    void everyCommandAcceptsTheOptionsThatSelectACluster() {
        var commands =
                KaptanCommand.parser().getSubcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(command -> !command.usageMessage().hidden());
        assertThat(commands)
                .allSatisfy(command ->
                        assertThat(command.optionsMap())
                                .as(command.name())
                                .containsKeys("--name", "--data-dir", "--port"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    stauts | unknown command 'stauts'; did you mean 'status'?
                    help snapshto | unknown command 'snapshto'; did you mean 'snapshot'?
                    token craete | unknown command 'craete'; did you mean 'create'?
                    frobnicate | unknown command 'frobnicate'; see kaptan --help
                    up --node=3 | unknown option '--node'; did you mean '--nodes'?
                    up --egnine docker | unknown option '--egnine'; did you mean '--engine'?
                    up now | unknown argument 'now'; see kaptan up --help
                    down --pod-network vxlan | unknown option '--pod-network'; see kaptan down --help
                    backup | missing required parameter: 'FILE'; see kaptan backup --help
                    status --name a --data-dir b | --name and --data-dir are mutually exclusive
                    """)
    void reportsAnInvalidCommandLineInOneLine(String line, String message) {
        assertThat(run(line)).isOne();
        assertThat(err.toString().lines()).containsExactly("kaptan: " + message);
    }

    @Test
    void reportsTheCauseOfAFailedRequest() throws Exception {
        var failure = new KubernetesClientException("Failed", new IOException("stream reset"));
        var parser = KaptanCommand.parser().setErr(new PrintWriter(err, true));

        int code =
                parser.getExecutionExceptionHandler()
                        .handleExecutionException(failure, parser, null);

        assertThat(code).isOne();
        assertThat(err.toString().lines())
                .containsExactly(
                        "kaptan: the API server did not respond (stream reset): try again, or see"
                                + " kaptan status");
    }

    @Test
    void aRejectedCertificateIsNotReportedAsAMissingResponse() throws Exception {
        var failure =
                new KubernetesClientException(
                        "Failed",
                        new SSLHandshakeException("Received fatal alert: bad_certificate"));
        var parser = KaptanCommand.parser().setErr(new PrintWriter(err, true));

        parser.getExecutionExceptionHandler().handleExecutionException(failure, parser, null);

        assertThat(err.toString().lines())
                .containsExactly(
                        "kaptan: no TLS connection to the API server (Received fatal alert:"
                                + " bad_certificate): see kaptan status");
    }

    @Test
    void helpOfACommandShowsOnlyThatCommandWithExamples() {
        assertThat(run("down --help")).isZero();
        assertThat(out.toString())
                .startsWith("Usage: kaptan down")
                .contains("Examples:", "--name")
                .doesNotContain("--nodes", "snapshot");
    }

    @Test
    void documentsEveryCommandAndArgument() {
        assertThat(visible(KaptanCommand.parser()))
                .allSatisfy(command -> {
                    assertThat(command.usageMessage().footer())
                            .as(command.qualifiedName())
                            .isNotEmpty();
                    assertThat(arguments(command))
                            .allSatisfy(argument -> {
                                assertThat(argument.description())
                                        .as(argument.toString())
                                        .isNotEmpty();
                                assertThat(
                                                argument.arity().max() == 0
                                                        || !argument.paramLabel().startsWith("<"))
                                        .as(argument.toString())
                                        .isTrue();
                            });
                });
    }

    @Test
    void everyExampleParses() {
        var examples = Pattern.compile("kaptan ([^|&>)]*)");
        visible(KaptanCommand.parser())
                .flatMap(command -> Stream.of(command.usageMessage().footer()))
                .flatMap(line ->
                        examples.matcher(line).results().map(match -> match.group(1).strip()))
                .filter(example -> !example.startsWith("kubectl"))
                .map(example -> example.split(" "))
                .forEach(words -> KaptanCommand.parserFor(List.of(words)).parseArgs(words));
    }

    @Test
    void theReferenceMatchesTheCommands() throws IOException {
        var up = KaptanCommand.parser().getSubcommands().get("up").getCommandSpec();
        var page =
                """
                <!-- Generated by KaptanCommandTest; rewrite it with -Dkaptan.rewrite=golden. -->
                # CLI reference

                `kaptan COMMAND --help` shows the same text. A command that acts on a cluster selects it with:
                %s
                ## Cluster options

                These are saved in [`config.yaml`](configuration.md#cluster-options).
                %s
                """
                                .formatted(
                                        table(
                                                SELECTORS.stream()
                                                        .map(up::findOption)
                                                        .map(KaptanCommandTest::row)),
                                        table(
                                                CLUSTER_OPTIONS.stream()
                                                        .map(up::findOption)
                                                        .map(KaptanCommandTest::row)))
                        + visible(KaptanCommand.parser())
                                .map(KaptanCommandTest::section)
                                .collect(Collectors.joining("\n"));
        if ("golden".equals(System.getProperty("kaptan.rewrite"))) {
            Files.writeString(REFERENCE, page);
        }
        assertThat(REFERENCE).hasContent(page);
    }

    @Test
    void theHelpListsEveryCommandOnceUnderItsTask() {
        assertThat(run("help")).isZero();

        assertThat(out.toString())
                .containsSubsequence("Run a cluster:", "  up ", "Save and restore:", "  backup ");
        assertThat(
                        Pattern.compile("(?m)^  ([a-z-]+)  ")
                                .matcher(out.toString())
                                .results()
                                .map(row -> row.group(1)))
                .containsExactlyElementsOf(
                        visible(KaptanCommand.parser())
                                .filter(command -> command.parent().parent() == null)
                                .map(CommandSpec::name)
                                .toList());
    }

    /** Leaves out the options that the page lists once, and examples that say nothing new. */
    private static String section(CommandSpec command) {
        var usage = command.usageMessage();
        var examples = String.join("\n", usage.footer()).indent(-2);
        boolean hasExamples =
                command.subcommands().isEmpty()
                        && !examples.strip().equals(command.qualifiedName());
        boolean hasClusterOptions = command.optionsMap().keySet().containsAll(CLUSTER_OPTIONS);
        var listed =
                Stream.concat(
                                SELECTORS.stream(),
                                hasClusterOptions ? CLUSTER_OPTIONS.stream() : Stream.empty())
                        .<ArgSpec>map(command::findOption)
                        .toList();
        return "## %s\n\n%s%s\n%s%s"
                .formatted(
                        command.qualifiedName(),
                        String.join(" ", usage.description()),
                        hasClusterOptions
                                ? " See also the [cluster options](#cluster-options)."
                                : "",
                        hasExamples ? "\n```sh\n" + examples + "```\n" : "",
                        table(
                                arguments(command)
                                        .filter(argument -> !listed.contains(argument))
                                        .map(KaptanCommandTest::row)));
    }

    private static String table(Stream<String> rows) {
        var text = rows.collect(Collectors.joining());
        return text.isEmpty() ? "" : "\n| Argument | Description |\n|---|---|\n" + text;
    }

    private static String row(ArgSpec argument) {
        var name =
                argument instanceof OptionSpec option
                        ? String.join(", ", option.names())
                                + (option.arity().max() == 0
                                        ? ""
                                        : option.arity().min() == 0
                                                ? "[=" + option.paramLabel() + "]"
                                                : " " + option.paramLabel())
                        : argument.paramLabel();
        return "| `%s` | %s |\n"
                .formatted(name.replace("|", "\\|"), String.join(" ", argument.description()));
    }
}
