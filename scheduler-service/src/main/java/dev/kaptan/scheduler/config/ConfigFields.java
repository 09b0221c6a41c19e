package dev.kaptan.scheduler.config;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * An object of a configuration file. Fields that nobody asks for are unknown, and a value of
 * another type is a problem: both may be meant to change what the scheduler does.
 */
final class ConfigFields {
    private final String path;
    private final Map<?, ?> values;
    private final ConfigErrors problems;
    private final Set<String> asked = new HashSet<>();

    private ConfigFields(String path, Map<?, ?> values, ConfigErrors problems) {
        this.path = path;
        this.values = values;
        this.problems = problems;
    }

    static ConfigFields of(Map<?, ?> file, ConfigErrors problems) {
        return new ConfigFields("", file, problems);
    }

    /** The path of a field from the beginning of the file. */
    String at(String name) {
        return path.isEmpty() ? name : path + "." + name;
    }

    private <T> @Nullable T value(String name, Class<T> type, String wanted) {
        asked.add(name);
        var value = values.get(name);
        if (value != null && !type.isInstance(value)) {
            problems.invalid(at(name), value, "must be " + wanted);
            return null;
        }
        return type.cast(value);
    }

    /** Null if there is none. */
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

    /** Null if there is none. */
    @Nullable ConfigFields object(String name) {
        var object = value(name, Map.class, "an object");
        return object == null ? null : new ConfigFields(at(name), object, problems);
    }

    /** As it stands in the file, for a part that has a type of the API; null if there is none. */
    @Nullable Map<?, ?> raw(String name) {
        return value(name, Map.class, "an object");
    }

    List<String> texts(String name) {
        return items(name, String.class, "a string", (place, text) -> text);
    }

    /** Reads each object of a list, and complains of fields that were not read. */
    <T> List<T> objects(String name, Function<ConfigFields, T> read) {
        return items(
                name,
                Map.class,
                "an object",
                (place, object) -> new ConfigFields(place, object, problems).whole(read));
    }

    private interface ItemReader<F, T> {
        T read(String place, F from);
    }

    private <F, T> List<T> items(String name, Class<F> type, String wanted, ItemReader<F, T> read) {
        var list = value(name, List.class, "a list");
        var items = new ArrayList<T>();
        for (int i = 0; list != null && i < list.size(); i++) {
            var place = at(name) + "[" + i + "]";
            var item = list.get(i);
            if (type.isInstance(item)) {
                items.add(read.read(place, type.cast(item)));
            } else {
                problems.invalid(place, String.valueOf(item), "must be " + wanted);
            }
        }
        return items;
    }

    /** Reads this object, and complains of fields that were not read. */
    <T> T whole(Function<ConfigFields, T> read) {
        var result = read.apply(this);
        for (var name : values.keySet()) {
            if (!asked.contains(String.valueOf(name))) {
                problems.add("unknown field \"" + at(String.valueOf(name)) + "\"");
            }
        }
        return result;
    }

    /** Fields that say nothing here, as what they set is none of the scheduler's decisions. */
    void ignore(String... names) {
        asked.addAll(List.of(names));
    }

    String place() {
        return path;
    }
}
