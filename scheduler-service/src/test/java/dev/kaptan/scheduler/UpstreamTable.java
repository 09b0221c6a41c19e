package dev.kaptan.scheduler;

import io.fabric8.kubernetes.client.utils.Serialization;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Inputs and results recorded from upstream's code. The header of each file names the code. */
public final class UpstreamTable {

    private UpstreamTable() {}

    /** Returns the rows of a tab-separated file, without its two header lines. */
    public static Stream<String[]> cells(String file) {
        return text(file).lines().skip(2).map(line -> line.split("\t", -1));
    }

    @SuppressWarnings("unchecked") // the files have this structure
    public static Stream<Map<String, Object>> cases(String file) {
        var table = Serialization.unmarshal(text(file), Map.class);
        return ((List<Map<String, Object>>) table.get("cases")).stream();
    }

    public static Object json(String text) {
        return Serialization.unmarshal(text, Map.class);
    }

    /** Converts a JSON object to an API object. */
    public static <T> T as(Object json, Class<T> type) {
        return Serialization.unmarshal(Serialization.asJson(json), type);
    }

    private static String text(String file) {
        try (var in = UpstreamTable.class.getResourceAsStream("/upstream/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
