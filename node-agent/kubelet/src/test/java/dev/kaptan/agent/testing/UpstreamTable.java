package dev.kaptan.agent.testing;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Test tables of inputs and results from upstream's code. The first field of each file names its
 * source.
 */
public final class UpstreamTable {

    private UpstreamTable() {}

    /** One input and upstream's result for it. */
    public record UpstreamCase(String title, Map<String, Object> input, Object expected) {

        /** Returns the input's Pod, named {@code p} in {@code ns} by default. */
        public Pod pod() {
            var pod = as(input.get("pod"), Pod.class);
            var meta = pod.getMetadata() == null ? new ObjectMeta() : pod.getMetadata();
            meta.setName(Objects.requireNonNullElse(meta.getName(), "p"));
            meta.setNamespace(Objects.requireNonNullElse(meta.getNamespace(), "ns"));
            pod.setMetadata(meta);
            return pod;
        }

        @SuppressWarnings("unchecked") // JSON objects have string keys
        public Map<String, Object> expectedMap() {
            return (Map<String, Object>) expected;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /** Converts a JSON object to an API object. */
    public static <T> T as(Object json, Class<T> type) {
        return Serialization.unmarshal(Serialization.asJson(json), type);
    }

    /**
     * @param leftOut titles of rows that do not apply
     */
    @SuppressWarnings("unchecked") // the files have this form
    public static Stream<UpstreamCase> rows(String file, Set<String> leftOut) {
        var table = Serialization.unmarshal(text(file), Map.class);
        var cases = (List<Map<String, Object>>) table.get("cases");
        return cases.stream()
                .map(upstreamCase ->
                        new UpstreamCase(
                                (String) upstreamCase.get("title"),
                                (Map<String, Object>) upstreamCase.get("input"),
                                upstreamCase.get("answer")))
                .filter(upstreamCase -> !leftOut.contains(upstreamCase.title()));
    }

    /** Returns the cells of a tab-separated file, without its two header lines. */
    public static Stream<String[]> cells(String file) {
        return text(file).lines().skip(2).map(line -> line.split("\t"));
    }

    private static String text(String file) {
        try (var in = UpstreamTable.class.getResourceAsStream("/upstream/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
