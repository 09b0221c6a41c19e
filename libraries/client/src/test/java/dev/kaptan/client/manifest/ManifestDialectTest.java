package dev.kaptan.client.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.api.model.json.GoValueNormalizer;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.List;

/**
 * {@code --manifests}, static Pods, explore, rehearse and JUnit all read with {@link
 * ManifestParser}.
 */
class ManifestDialectTest {
    private static final String HEAD = "apiVersion: a.test/v1\nkind: A\nmetadata: {name: a}\n";
    private static final String JSON =
            "{\"apiVersion\":\"a.test/v1\",\"kind\":\"A\",\"metadata\":{\"name\":\"a\"},\"spec\":%s}";
    private static final String REJECTED = "rejected";

    /**
     * @param specs those of the objects in the text, as JSON
     */
    record Sample(String text, String specs) {}

    private static Sample spec(String yaml, String json) {
        return new Sample(HEAD + "spec:\n" + yaml.indent(2), "[" + json + "]");
    }

    static List<Sample> corpus() {
        return List.of(
                spec(
                        "[0400, 0o17, 0x1F, 1_000, 0b11, 089, +1, 1e3, 1.50, .5]",
                        "[256,15,31,1000,3,89,1,1000,1.5,0.5]"),
                spec(
                        "[False, TRUE, yes, No, on, y, n, ~, Null, tRue]",
                        "[false,true,true,false,true,true,false,null,null,\"tRue\"]"),
                spec(
                        "[2020-01-02, 1:30, '0400', \"no\", !!str 1, 1.2.3]",
                        "[\"2020-01-02\",\"1:30\",\"0400\",\"no\",\"1\",\"1.2.3\"]"),
                spec("{1: a, true: b, 0x10: c}", "{\"1\":\"a\",\"true\":\"b\",\"16\":\"c\"}"),
                spec(
                        "a: &a {k: 1, l: 1}\nb:\n  <<: *a\n  l: 2",
                        "{\"a\":{\"k\":1,\"l\":1},\"b\":{\"k\":1,\"l\":2}}"),
                spec("a: 1\na: 2", "{\"a\":2}"),
                spec("a: |\n  ---\n  b", "{\"a\":\"---\\nb\\n\"}"),
                new Sample(
                        "# only\n---\n---\n"
                                + HEAD
                                + "spec: 1\n--- # next\n"
                                + HEAD
                                + "spec: 2\n---\n",
                        "[1,2]"),
                new Sample((HEAD + "spec: 1\n").replace("\n", "\r\n"), "[1]"),
                new Sample(JSON.formatted("\t1") + "\n" + JSON.formatted("\"\\/\""), "[1,\"/\"]"),
                new Sample(
                        "{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":["
                                + JSON.formatted(1)
                                + "]}",
                        "[1]"),
                new Sample(HEAD + "spec: &a 1\n---\n" + HEAD + "spec: *a\n", REJECTED),
                new Sample(HEAD.replace("a}", "a, labels: {version: 1.0}}"), REJECTED),
                new Sample(HEAD.replace("a}", "a, annotations: {enabled: yes}}"), REJECTED));
    }

    private static String specs(List<ManifestObject> objects) {
        var all = Json.object();
        objects.forEach(each -> all.withArray("specs").add(each.json().get("spec")));
        GoValueNormalizer.normalizeNumbers(all);
        return all.get("specs").toString();
    }

    @ParameterizedTest
    @MethodSource("corpus")
    void theParserReadsTheCorpus(Sample sample) {
        if (sample.specs().equals(REJECTED)) {
            assertThatThrownBy(() -> ManifestParser.parse("a.yaml", sample.text()))
                    .isInstanceOf(ManifestException.class);
        } else {
            assertThat(specs(ManifestParser.parse("a.yaml", sample.text())))
                    .isEqualTo(sample.specs());
        }
    }

    @Tag("integration")
    @ParameterizedTest
    @MethodSource("corpus")
    void kubectlReadsItInTheSameWay(Sample sample) {
        var result =
                ExternalCommand.of(
                                "kubectl",
                                "annotate",
                                "--local",
                                "-o",
                                "json",
                                "-f",
                                "-",
                                "read=true")
                        .withInput(sample.text())
                        .run(Duration.ofMinutes(1));
        if (sample.specs().equals(REJECTED)) {
            assertThat(result.exitCode()).as(result.all()).isNotZero();
        } else {
            assertThat(Json.parse(specs(ManifestParser.parse("kubectl", result.orThrow()))))
                    .isEqualTo(Json.parse(sample.specs()));
        }
    }
}
