package dev.kaptan.standalone.datadir;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;

/** YAML files that map keys to single values. */
final class FlatYaml {

    private FlatYaml() {}

    /**
     * Parses a flat YAML map; a key without a value maps to null.
     *
     * @throws UserException with a one-line message, if the text is not such a map
     */
    static Map<String, @Nullable String> parse(String text) {
        return parse(text, (_, _) -> null);
    }

    /**
     * @param lists joins the items of a key's list; returns null if that key takes none
     */
    static Map<String, @Nullable String> parse(
            String text, BiFunction<String, List<String>, @Nullable String> lists) {
        var values = new LinkedHashMap<String, @Nullable String>();
        var document = load(text);
        if (document instanceof Map<?, ?> entries) {
            entries.forEach((key, value) -> {
                var single =
                        value instanceof List<?> items
                                ? lists.apply(
                                        String.valueOf(key),
                                        items.stream().map(String::valueOf).toList())
                                : Objects.toString(value, null);
                if (value instanceof Map || (value != null && single == null)) {
                    throw new UserException(key + " must be a single value");
                }
                values.put(String.valueOf(key), single);
            });
        } else if (document != null) {
            throw new UserException("expected lines such as 'key: value'");
        }
        return values;
    }

    private static @Nullable Object load(String text) {
        try {
            return new Load(LoadSettings.builder().build()).loadFromString(text);
        } catch (YamlEngineException e) {
            throw new UserException(
                    String.valueOf(e.getMessage()).strip().replaceAll("\\s+", " "), e);
        }
    }

    static String render(Map<String, ?> values) {
        var settings =
                DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).setSplitLines(false);
        return new Dump(settings.build()).dumpToString(values);
    }
}
