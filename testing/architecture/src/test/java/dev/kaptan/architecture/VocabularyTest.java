package dev.kaptan.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.build.SourceTree;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Keeps the words that docs/reference/glossary.md rejects out of type names, tests included. */
class VocabularyTest {

    private static final Set<String> REJECTED =
            Set.of(
                    "Answer",
                    "Ask",
                    "Asked",
                    "Complaint",
                    "Definition",
                    "Entrance",
                    "Figure",
                    "Hold",
                    "Look",
                    "Machine",
                    "Mend",
                    "Mirror",
                    "Neighbour",
                    "Page",
                    "Patience",
                    "Proof",
                    "Question",
                    "Rest",
                    "Right",
                    "Rival",
                    "Room",
                    "Stranger",
                    "Text",
                    "Turn",
                    "Witness",
                    "Word");

    /** Standard terms of Kubernetes, Raft and other fields that contain a rejected word. */
    private static final Pattern STANDARD_TERMS =
            Pattern.compile(
                    "CustomResourceDefinition|OpenApiDefinition|StateMachine|MirrorPod|RequestMirror|HugePage|PageSize|PageRequest|RestClient|RestMapper|RestMetrics|Text(?!s)");

    private static final Pattern DECLARATION =
            Pattern.compile(
                    "\\b(?:class|interface|enum|record)"
                            + " ([A-Z]\\w*)\\s*(?:[({<]|extends|implements|permits)");
    private static final Pattern WORD = Pattern.compile("[A-Z][a-z]+");

    private static boolean usesRejectedWord(String typeName) {
        return WORD.matcher(STANDARD_TERMS.matcher(typeName).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .anyMatch(word ->
                        REJECTED.contains(word) || REJECTED.contains(word.replaceFirst("s$", "")));
    }

    @Test
    void noTypeNameUsesARejectedWord() throws IOException {
        var names = new TreeSet<String>();
        for (var file : SourceTree.javaFiles()) {
            DECLARATION
                    .matcher(Files.readString(file))
                    .results()
                    .forEach(type -> names.add(type.group(1)));
        }
        assertThat(names)
                .contains("VocabularyTest")
                .filteredOn(VocabularyTest::usesRejectedWord)
                .as("see docs/reference/glossary.md")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "JobLook,true",
        "EvictionTurns,true",
        "Witness,true",
        "ErrorTexts,true",
        "MirrorPodRooms,true",
        "MirrorPodClient,false",
        "DnsLookup,false",
        "TextTable,false"
    })
    void matchesWholeWordsOutsideStandardTerms(String typeName, boolean rejected) {
        assertThat(usesRejectedWord(typeName)).isEqualTo(rejected);
    }
}
