package dev.kaptan.api.model.quota;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Checks the API server against the same table of upstream results as the node agent. */
class PodQosTest {
    static Stream<String[]> matchesUpstream() throws IOException {
        return Files.readAllLines(Path.of("src/test/resources/truth/pod-requests.tsv")).stream()
                .filter(row -> row.startsWith("{"))
                .map(row -> row.split("\t", -1));
    }

    @ParameterizedTest
    @MethodSource
    void matchesUpstream(String spec, String requests, String limits, String expected) {
        var pod = JsonMapper.shared().readValue("{\"spec\": " + spec + "}", ObjectNode.class);
        assertThat(PodQos.of(pod).apiName()).isEqualTo(expected);
    }

    /** The API server used to ignore Pod-level resources, while the node agent did not. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 1, memory: 1Gi}} | {} |"
                        + " Guaranteed",
                "{requests: {cpu: 1}} | {} | Burstable",
                "{requests: {cpu: 2}} | {limits: {cpu: 1, memory: 1Gi}, requests: {cpu: 1, memory:"
                        + " 1Gi}} | Burstable",
            })
    void podLevelResourcesDecideAlone(String podLevel, String container, String expected) {
        var pod =
                new YAMLMapper()
                        .readValue(
                                "spec: {resources: %s, containers: [{resources: %s}]}"
                                        .formatted(podLevel, container),
                                ObjectNode.class);
        assertThat(PodQos.of(pod).apiName()).isEqualTo(expected);
    }
}
