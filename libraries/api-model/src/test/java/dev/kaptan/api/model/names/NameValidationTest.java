package dev.kaptan.api.model.names;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kaptan.api.model.UpstreamFixtures;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

class NameValidationTest {

    private static final Map<String, Function<String, List<String>>> RULES =
            Map.ofEntries(
                    Map.entry("dns1123Label", NameValidation::dnsLabel),
                    Map.entry("dns1123Subdomain", NameValidation::dnsSubdomain),
                    Map.entry("dns1035Label", NameValidation::dns1035Label),
                    Map.entry("qualifiedName", NameValidation::qualifiedName),
                    Map.entry("labelValue", NameValidation::labelValue),
                    Map.entry("portName", NameValidation::portName),
                    Map.entry("httpHeaderName", NameValidation::httpHeader),
                    Map.entry("relaxedEnvVarName", NameValidation::environmentVariable),
                    Map.entry("configMapKey", NameValidation::configKey),
                    Map.entry("wildcardDns1123Subdomain", NameValidation::wildcardSubdomain),
                    Map.entry("pathSegment", NameValidation::pathSegment));

    /**
     * Percentages are validated elsewhere, and environment variable names are relaxed since 1.34.
     */
    private static final Set<String> EXCLUDED = Set.of("percent", "envVarName");

    @TestFactory
    Stream<DynamicTest> reportsTheSameErrorsAsUpstream() {
        return UpstreamFixtures.rows("names.tsv")
                .filter(row -> !EXCLUDED.contains(row.getFirst()))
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
        assertThat(NameValidation.dnsSubdomain("Web_1"))
                .containsExactly(
                        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric"
                            + " characters, '-' or '.', and must start and end with an alphanumeric"
                            + " character (e.g. 'example.com', regex used for validation is"
                            + " '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')");
    }

    @Test
    void explainsLabelsAsUpstreamDoes() {
        assertThat(NameValidation.dnsLabel("a.b")).containsExactly("must not contain dots");
        assertThat(NameValidation.dnsLabel("a".repeat(64)))
                .containsExactly("must be no more than 63 characters");
    }

    @Test
    void acceptsPrefixedKeys() {
        assertThat(NameValidation.qualifiedName("app.kubernetes.io/name")).isEmpty();
        assertThat(NameValidation.qualifiedName("name")).isEmpty();
        assertThat(NameValidation.qualifiedName("/name"))
                .containsExactly("prefix part must be non-empty");
        assertThat(NameValidation.qualifiedName("a/b/c")).hasSize(1);
        assertThat(NameValidation.qualifiedName("")).contains("name part must be non-empty");
    }

    @Test
    void acceptsEmptyLabelValues() {
        assertThat(NameValidation.labelValue("")).isEmpty();
        assertThat(NameValidation.labelValue("a b")).hasSize(1);
    }

    @Test
    void portNamesNeedALetter() {
        assertThat(NameValidation.portName("http")).isEmpty();
        assertThat(NameValidation.portName("80"))
                .contains("must contain at least one letter (a-z)");
        assertThat(NameValidation.portName("a--b"))
                .contains("must not contain consecutive hyphens");
    }

    @Test
    void configKeysCannotBePaths() {
        assertThat(NameValidation.configKey("app.yaml")).isEmpty();
        assertThat(NameValidation.configKey("..")).contains("must not be '..'");
        assertThat(NameValidation.configKey("a/b")).hasSize(1);
    }

    @Test
    void generatedNamesFitIntoALabel() {
        long seed = 7;
        String name = NameGenerator.generate("x".repeat(100), new Random(seed));
        assertThat(name).hasSize(63);
        assertThat(NameGenerator.generate("web-", new Random(seed)))
                .matches("web-[bcdfghjklmnpqrstvwxz2456789]{5}");
    }
}
