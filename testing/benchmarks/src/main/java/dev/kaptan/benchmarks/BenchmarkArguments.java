package dev.kaptan.benchmarks;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Command-line arguments of the form {@code --name=value}. Unused arguments are reported rather
 * than ignored.
 */
public final class BenchmarkArguments {

    private final Map<String, String> values;
    private final Set<String> used = new HashSet<>();

    private BenchmarkArguments(Map<String, String> values) {
        this.values = values;
    }

    public static BenchmarkArguments parse(List<String> args) {
        var values = new LinkedHashMap<String, String>();
        for (String word : args) {
            int equals = word.indexOf('=');
            if (!word.startsWith("--") || equals < 3) {
                throw new IllegalArgumentException(
                        "arguments must have the form --name=value, not " + word);
            }
            values.put(word.substring(2, equals), word.substring(equals + 1));
        }
        return new BenchmarkArguments(values);
    }

    public String text(String name, String defaultValue) {
        used.add(name);
        return values.getOrDefault(name, defaultValue);
    }

    public String required(String name) {
        String value = text(name, "");
        if (value.isEmpty()) {
            throw new IllegalArgumentException("--" + name + "=... is missing");
        }
        return value;
    }

    public int number(String name, int defaultValue) {
        String value = text(name, Integer.toString(defaultValue));
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("--" + name + " must be a number, is " + value);
        }
    }

    /** Returns a comma-separated list of numbers. */
    public List<Integer> numbers(String name, String defaultValue) {
        var numbers = new ArrayList<Integer>();
        for (String one : text(name, defaultValue).split(",", -1)) {
            numbers.add(Integer.valueOf(one.strip()));
        }
        return numbers;
    }

    Set<String> unused() {
        var unknown = new HashSet<>(values.keySet());
        unknown.removeAll(used);
        return unknown;
    }
}
