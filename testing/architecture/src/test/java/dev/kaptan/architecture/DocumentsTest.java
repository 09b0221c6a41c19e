package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.build.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

class DocumentsTest {

    private static final Pattern CLASS_NAME =
            Pattern.compile("`([a-z]+(?:\\.[a-z0-9]+)*\\.[A-Z]\\w+)`");
    private static final Pattern TEST_NAME =
            Pattern.compile("`(\\w+(?:Test|IT|Contract))(?:#(\\w+))?`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^):]+)\\)");
    private static final Pattern SAVED_KUBECONFIG = Pattern.compile("(?m)^(.*kubeconfig.* > .*)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern GENERATED =
            Pattern.compile(
                    "(?sm)^(?:`testing/benchmarks/run|<!-- medians:) [^\\n]+(.*?)<!-- end -->");
    private static final Pattern DECISION = Pattern.compile("\\bADR (\\d+)");
    private static final Pattern DECISION_TITLE = Pattern.compile("^# (\\d+)\\. ");
    private static final Pattern PAGE = Pattern.compile("(?<![\\w/])(docs/[\\w/-]+\\.md)");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/concepts/life-of-a-request.md",
                "docs/concepts/life-of-a-pod.md",
                "docs/concepts/state-service.md"
            })
    void everyClassThatADocumentNamesExists(String document) {
        var names = find(CLASS_NAME, SourceTree.ROOT.resolve(document));

        assertThat(names).isNotEmpty();
        assertThat(names.stream().filter(name -> !exists("dev.kaptan." + name))).isEmpty();
    }

    /** A method may be inherited from a contract test. */
    @Test
    void everyTestThatADocumentNamesExists() throws IOException {
        var classes = new HashSet<String>();
        var sources = new StringBuilder();
        for (var file : SourceTree.javaFiles()) {
            if (file.toString().contains("/src/test/")) {
                classes.add(file.getFileName().toString().replace(".java", ""));
                sources.append(Files.readString(file));
            }
        }
        for (var document : documents()) {
            var missing =
                    TEST_NAME
                            .matcher(Files.readString(document))
                            .results()
                            .filter(name ->
                                    !classes.contains(name.group(1))
                                            || name.group(2) != null
                                                    && sources.indexOf(" " + name.group(2) + "(")
                                                            < 0)
                            .map(MatchResult::group)
                            .toList();
            assertThat(missing).as("tests that " + document + " names").isEmpty();
        }
    }

    @Test
    void aDocumentedCommandSavesAKubeconfigOnlyInAPrivateFile() throws IOException {
        var pages = new HashSet<>(documents());
        pages.add(SourceTree.ROOT.resolve("docker-compose.yml"));
        pages.add(SourceTree.ROOT.resolve("helm/kaptan/templates/NOTES.txt"));

        assertThat(pages.stream().flatMap(page -> find(SAVED_KUBECONFIG, page).stream()))
                .isNotEmpty()
                .allMatch(command -> command.contains("umask 077") && command.contains("> ~/"));
    }

    @ParameterizedTest
    @MethodSource("documents")
    void everyLinkInADocumentResolves(Path document) {
        assertThat(find(LINK, document).stream().filter(link -> !resolves(document, link)))
                .as("dead links of " + document)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "reference/cli.md, true",
        "reference/cli.md#kaptan-up, true",
        "reference/missing.md, false",
        "reference/cli.md#missing, false",
        "#missing, false"
    })
    void aLinkNeedsItsFileAndItsHeading(String link, boolean resolves) {
        assertThat(resolves(SourceTree.ROOT.resolve("docs/README.md"), link)).isEqualTo(resolves);
    }

    @Test
    void everyPageThatTheCodeNamesExists() throws IOException {
        assertThat(SourceTree.javaFiles().stream().flatMap(file -> find(PAGE, file).stream()))
                .isNotEmpty()
                .allSatisfy(page -> assertThat(SourceTree.ROOT.resolve(page)).exists());
    }

    @Test
    void everyPerformanceTableIsGenerated() throws IOException {
        var page = Files.readString(SourceTree.ROOT.resolve("docs/reference/performance.md"));
        var readme = Files.readString(SourceTree.ROOT.resolve("README.md"));

        assertThat(GENERATED.matcher(page).replaceAll("")).doesNotContain("\n|");
        assertThat(GENERATED.matcher(readme).replaceAll("")).doesNotContain("| Ratio |");
        assertThat(GENERATED.matcher(page + readme).results())
                .allSatisfy(block -> assertThat(block.group(1)).contains("\n|"));
        assertThat(GENERATED.matcher(readme).results())
                .isNotEmpty()
                .allSatisfy(medians ->
                        assertThat(page.replaceAll(" \\[[\\d.]+]", ""))
                                .containsSubsequence(medians.group(1).strip().lines().toList()));
    }

    @Test
    void everyPageIsInAnIndex() throws IOException {
        var docs = SourceTree.ROOT.resolve("docs");
        var listed = new HashSet<>(List.of(docs.resolve("README.md")));
        for (var index : List.of(docs.resolve("README.md"), docs.resolve("adr/README.md"))) {
            find(LINK, index).forEach(link -> listed.add(index.resolveSibling(link)));
        }
        assertThat(documents().stream().filter(page -> page.startsWith(docs)))
                .filteredOn(page -> !listed.contains(page))
                .isEmpty();
    }

    @Test
    void everyDecisionThatIsNamedByItsNumberExists() throws IOException {
        var decisions =
                documents().stream()
                        .filter(page -> page.getParent().endsWith("adr"))
                        .flatMap(page -> find(DECISION_TITLE, page).stream())
                        .toList();

        assertThat(Stream.concat(documents().stream(), SourceTree.javaFiles().stream()))
                .allSatisfy(file ->
                        assertThat(find(DECISION, file)).as(file.toString()).isSubsetOf(decisions));
    }

    private static List<Path> documents() throws IOException {
        var others =
                Stream.of(
                                "README.md",
                                "CHANGELOG.md",
                                "CONTRIBUTING.md",
                                "SECURITY.md",
                                "testing/reproductions/README.md",
                                "testing/README.md",
                                "libraries/api-model/README.md",
                                "libraries/plugin-api/README.md",
                                "api-gateway/README.md",
                                "state-service/README.md",
                                "scheduler-service/README.md",
                                "controller-service/README.md",
                                "node-agent/README.md")
                        .map(SourceTree.ROOT::resolve);
        try (var files = Files.walk(SourceTree.ROOT.resolve("docs"), 2)) {
            var pages = files.filter(file -> file.toString().endsWith(".md")).sorted();
            return Stream.concat(others, pages).toList();
        }
    }

    private static boolean resolves(Path document, String link) {
        var parts = link.split("#", 2);
        var target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
        if (!Files.exists(target)) {
            return false;
        }
        return parts.length == 1
                || find(HEADING, target).stream()
                        .map(DocumentsTest::anchor)
                        .anyMatch(parts[1]::equals);
    }

    /** Returns the anchor that GitHub gives a heading. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
    }

    /** Returns the first group of every match in a file. */
    private static List<String> find(Pattern pattern, Path file) {
        try {
            return pattern.matcher(Files.readString(file))
                    .results()
                    .map(found -> found.group(1))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean exists(String name) {
        try {
            Class.forName(name, false, DocumentsTest.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
