package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

class DocumentsTest {

    private static final Pattern CLASS_NAME =
            Pattern.compile("`([a-z]+(?:\\.[a-z0-9]+)*\\.[A-Z]\\w+)`");
    private static final Pattern TEST_NAME =
            Pattern.compile("`(\\w+(?:Test|IT|Contract))(?:#(\\w+))?`");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]+)\\)");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/concepts/life-of-a-request.md",
                "docs/concepts/life-of-a-pod.md",
                "docs/concepts/state-service.md"
            })
    void everyClassThatADocumentNamesExists(String document) throws IOException {
        var text = Files.readString(SourceTree.ROOT.resolve(document));
        var names = CLASS_NAME.matcher(text).results().map(found -> found.group(1)).toList();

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
            var text = Files.readString(SourceTree.ROOT.resolve(document));
            var missing =
                    TEST_NAME
                            .matcher(text)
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
    void everyLinkInADocumentResolves() throws IOException {
        for (var document : documents()) {
            var file = SourceTree.ROOT.resolve(document);
            var dead =
                    LINK.matcher(Files.readString(file))
                            .results()
                            .map((MatchResult found) -> found.group(1))
                            .filter(link -> !Files.exists(file.resolveSibling(link)))
                            .toList();
            assertThat(dead).as("links of " + document).isEmpty();
        }
    }

    private static List<String> documents() {
        return List.of(
                "README.md",
                "CONTRIBUTING.md",
                "docs/concepts/architecture.md",
                "docs/reference/compatibility.md",
                "docs/concepts/life-of-a-request.md",
                "docs/concepts/life-of-a-pod.md",
                "docs/reference/performance.md",
                "docs/reference/performance.md",
                "docs/concepts/store-robustness.md",
                "docs/concepts/state-service.md",
                "docs/concepts/track-record.md",
                "docs/reference/dependencies.md",
                "docs/how-to/web-ui.md");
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
