package dev.kaptan.cel.program;

import dev.kaptan.cel.value.BytesValue;
import dev.kaptan.cel.value.CelNull;
import dev.kaptan.cel.value.MapValue;
import dev.kaptan.cel.value.TypeValue;
import dev.kaptan.cel.value.ValueFormatter;

import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Formats values as the reference table does: the type, then Go's string form. */
final class ReferenceValueFormat {

    private ReferenceValueFormat() {}

    static String of(Object value) {
        return switch (value) {
            case String text -> "string \"" + escaped(text) + "\"";
            case BytesValue bytes -> "bytes " + HexFormat.of().formatHex(bytes.toArray());
            case List<?> list ->
                    list.stream()
                            .map(ReferenceValueFormat::of)
                            .collect(Collectors.joining(", ", "list [", "]"));
            case MapValue map -> map(map);
            case Duration duration -> "duration " + goDuration(duration);
            case CelNull none -> "null";
            case java.time.OffsetDateTime time -> "timestamp " + ValueFormatter.of(time);
            default -> TypeValue.nameOf(value) + " " + ValueFormatter.of(value);
        };
    }

    private static String map(MapValue map) {
        var entries = new StringJoiner(", ", "map {", "}");
        for (Object key : map.keys()) {
            entries.add(of(key) + ": " + of(Objects.requireNonNull(map.get(key))));
        }
        return entries.toString();
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    }

    /** Formats whole-second durations like Go's {@code String()}. */
    private static String goDuration(Duration duration) {
        long seconds = Math.abs(duration.toSeconds());
        String sign = duration.isNegative() ? "-" : "";
        String hours = seconds >= 3600 ? seconds / 3600 + "h" : "";
        String minutes = seconds >= 60 ? seconds / 60 % 60 + "m" : "";
        return sign + hours + minutes + seconds % 60 + "s";
    }
}
