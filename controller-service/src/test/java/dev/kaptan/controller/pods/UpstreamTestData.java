package dev.kaptan.controller.pods;

import io.fabric8.kubernetes.client.utils.Serialization;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Inputs and answers of upstream's own code: the beginning of each file says of which. */
public final class UpstreamTestData {

    private UpstreamTestData() {}

    /** The cells of a file of tab-separated values, without its two head lines. */
    public static Stream<String[]> cells(String file) {
        return text(file).lines().skip(2).map(line -> line.split("\t", -1));
    }

    @SuppressWarnings("unchecked") // the files have this form
    public static Stream<Map<String, Object>> cases(String file) {
        var table = Serialization.unmarshal(text(file), Map.class);
        return ((List<Map<String, Object>>) table.get("cases")).stream();
    }

    public static Object json(String text) {
        return Serialization.unmarshal(text, Map.class);
    }

    /** An object of JSON as an object of the API. */
    public static <T> T as(Object json, Class<T> type) {
        return Serialization.unmarshal(Serialization.asJson(json), type);
    }

    private static String text(String file) {
        try (var in = UpstreamTestData.class.getResourceAsStream("/upstream/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
