package dev.kaptan.api.model.names;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.Truth;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

class NameRulesTest {

    private static final Map<String, Function<String, List<String>>> RULES =
            Map.ofEntries(
                    Map.entry("dns1123Label", NameRules::dnsLabel),
                    Map.entry("dns1123Subdomain", NameRules::dnsSubdomain),
                    Map.entry("dns1035Label", NameRules::dns1035Label),
                    Map.entry("qualifiedName", NameRules::qualifiedName),
                    Map.entry("labelValue", NameRules::labelValue),
                    Map.entry("portName", NameRules::portName),
                    Map.entry("httpHeaderName", NameRules::httpHeader),
                    Map.entry("relaxedEnvVarName", NameRules::environmentVariable),
                    Map.entry("configMapKey", NameRules::configKey),
                    Map.entry("wildcardDns1123Subdomain", NameRules::wildcardSubdomain),
                    Map.entry("pathSegment", NameRules::pathSegment));

    /** Percentages have a rule of their own; variables take relaxed names since 1.34. */
    private static final Set<String> ELSEWHERE = Set.of("percent", "envVarName");

    @TestFactory
    Stream<DynamicTest> saysOfNamesWhatUpstreamSays() {
        return Truth.rows("names.tsv")
                .filter(row -> !ELSEWHERE.contains(row.getFirst()))
                .map(row ->
                        DynamicTest.dynamicTest(
                                row.get(0) + " '" + row.get(1) + "'",
                                () ->
                                        assertThat(
                                                        String.join(
                                                                "; ",
                                                                RULES.get(row.get(0))
                                                                        .apply(row.get(1))))
                                                .isEqualTo(row.get(2))));
    }

    @Test
    void explainsSubdomainsAsUpstreamDoes() {
        assertThat(NameRules.dnsSubdomain("Web_1"))
                .containsExactly(
                        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric"
                            + " characters, '-' or '.', and must start and end with an alphanumeric"
                            + " character (e.g. 'example.com', regex used for validation is"
                            + " '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')");
    }

    @Test
    void explainsLabelsAsUpstreamDoes() {
        assertThat(NameRules.dnsLabel("a.b")).containsExactly("must not contain dots");
        assertThat(NameRules.dnsLabel("a".repeat(64)))
                .containsExactly("must be no more than 63 characters");
    }

    @Test
    void takesPrefixedKeys() {
        assertThat(NameRules.qualifiedName("app.kubernetes.io/name")).isEmpty();
        assertThat(NameRules.qualifiedName("name")).isEmpty();
        assertThat(NameRules.qualifiedName("/name"))
                .containsExactly("prefix part must be non-empty");
        assertThat(NameRules.qualifiedName("a/b/c")).hasSize(1);
        assertThat(NameRules.qualifiedName("")).contains("name part must be non-empty");
    }

    @Test
    void takesEmptyLabelValues() {
        assertThat(NameRules.labelValue("")).isEmpty();
        assertThat(NameRules.labelValue("a b")).hasSize(1);
    }

    @Test
    void portNamesNeedALetter() {
        assertThat(NameRules.portName("http")).isEmpty();
        assertThat(NameRules.portName("80")).contains("must contain at least one letter (a-z)");
        assertThat(NameRules.portName("a--b")).contains("must not contain consecutive hyphens");
    }

    @Test
    void configKeysAreNoPaths() {
        assertThat(NameRules.configKey("app.yaml")).isEmpty();
        assertThat(NameRules.configKey("..")).contains("must not be '..'");
        assertThat(NameRules.configKey("a/b")).hasSize(1);
    }

    @Test
    void generatedNamesFitIntoALabel() {
        long seed = 7;
        String name = Names.generate("x".repeat(100), new Random(seed));
        assertThat(name).hasSize(63);
        assertThat(Names.generate("web-", new Random(seed)))
                .matches("web-[bcdfghjklmnpqrstvwxz2456789]{5}");
    }
}
