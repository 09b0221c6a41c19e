package dev.kaptan.scheduler.config;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A strict reader for one object of a configuration file. Unknown fields and values of the wrong
 * type are errors, so that a typo is not silently ignored.
 */
final class ConfigObjectReader {
    private final String path;
    private final Map<?, ?> values;
    private final ConfigErrors configErrors;
    private final Set<String> accessed = new HashSet<>();

    private ConfigObjectReader(String path, Map<?, ?> values, ConfigErrors configErrors) {
        this.path = path;
        this.values = values;
        this.configErrors = configErrors;
    }

    static ConfigObjectReader of(Map<?, ?> file, ConfigErrors configErrors) {
        return new ConfigObjectReader("", file, configErrors);
    }

    /** Returns the full path of a field. */
    String pathOf(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private <T> @Nullable T value(String name, Class<T> type, String expected) {
        accessed.add(name);
        var value = values.get(name);
        if (value != null && !type.isInstance(value)) {
            configErrors.invalid(pathOf(name), value, "must be " + expected);
            return null;
        }
        return type.cast(value);
    }

    /** Returns the string, or null if absent. */
    @Nullable String text(String name) {
        return value(name, String.class, "a string");
    }

    String text(String name, String otherwise) {
        var text = text(name);
        return text == null ? otherwise : text;
    }

    int number(String name, int otherwise) {
        var number = value(name, Number.class, "a number");
        return number == null ? otherwise : number.intValue();
    }

    boolean flag(String name) {
        return Boolean.TRUE.equals(value(name, Boolean.class, "true or false"));
    }

    /** Returns the nested object, or null if absent. */
    @Nullable ConfigObjectReader object(String name) {
        var object = value(name, Map.class, "an object");
        return object == null ? null : new ConfigObjectReader(pathOf(name), object, configErrors);
    }

    /** Returns a nested object as a raw map, for conversion to an API type, or null if absent. */
    @Nullable Map<?, ?> raw(String name) {
        return value(name, Map.class, "an object");
    }

    List<String> strings(String name) {
        return items(name, String.class, "a string", (place, text) -> text);
    }

    /** Reads each object of a list and reports unread fields as unknown. */
    <T> List<T> objects(String name, Function<ConfigObjectReader, T> read) {
        return items(
                name,
                Map.class,
                "an object",
                (place, object) ->
                        new ConfigObjectReader(place, object, configErrors).readStrictly(read));
    }

    private interface ItemReader<F, T> {
        T read(String place, F from);
    }

    private <F, T> List<T> items(
            String name, Class<F> type, String expected, ItemReader<F, T> read) {
        var list = value(name, List.class, "a list");
        var items = new ArrayList<T>();
        for (int i = 0; list != null && i < list.size(); i++) {
            var place = pathOf(name) + "[" + i + "]";
            var item = list.get(i);
            if (type.isInstance(item)) {
                items.add(read.read(place, type.cast(item)));
            } else {
                configErrors.invalid(place, String.valueOf(item), "must be " + expected);
            }
        }
        return items;
    }

    /** Reads this object and reports unread fields as unknown. */
    <T> T readStrictly(Function<ConfigObjectReader, T> read) {
        var result = read.apply(this);
        for (var name : values.keySet()) {
            if (!accessed.contains(String.valueOf(name))) {
                configErrors.add("unknown field \"" + pathOf(String.valueOf(name)) + "\"");
            }
        }
        return result;
    }

    /** Accepts and ignores fields that do not affect scheduling decisions. */
    void ignore(String... names) {
        accessed.addAll(List.of(names));
    }

    String path() {
        return path;
    }
}
