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

/** Inputs and answers of upstream's own code: the first field of each file says of which. */
public final class UpstreamTable {

    private UpstreamTable() {}

    /** One input and what upstream answers. */
    public record UpstreamCase(String title, Map<String, Object> input, Object answer) {

        /** The Pod of the input: {@code p} in {@code ns}, unless it says otherwise. */
        public Pod pod() {
            var pod = as(input.get("pod"), Pod.class);
            var meta = pod.getMetadata() == null ? new ObjectMeta() : pod.getMetadata();
            meta.setName(Objects.requireNonNullElse(meta.getName(), "p"));
            meta.setNamespace(Objects.requireNonNullElse(meta.getNamespace(), "ns"));
            pod.setMetadata(meta);
            return pod;
        }

        @SuppressWarnings("unchecked") // objects of JSON have texts as keys
        public Map<String, Object> answers() {
            return (Map<String, Object>) answer;
        }

        @Override
        public String toString() {
            return title;
        }
    }

    /** An object of JSON as an object of the API. */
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
                .map(row ->
                        new UpstreamCase(
                                (String) row.get("title"),
                                (Map<String, Object>) row.get("input"),
                                row.get("answer")))
                .filter(row -> !leftOut.contains(row.title()));
    }

    /** The cells of a file of tab-separated values, without its two head lines. */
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
