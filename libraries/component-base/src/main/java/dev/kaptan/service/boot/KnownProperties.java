package dev.kaptan.service.boot;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the names of properties and environment variables with those of the settings. */
public final class KnownProperties {

    private static final String SERVICE_HOST = "_SERVICE_HOST";

    private KnownProperties() {}

    /**
     * @param records annotated with {@link ConfigurationProperties}
     * @param delegated the prefixes of properties that a plugin binds by itself
     * @throws IllegalArgumentException with the first unknown name and the most similar known one
     */
    public static void requireKnown(
            ConfigurableEnvironment environment, List<Class<?>> records, List<String> delegated) {
        var prefixes = new ArrayList<String>();
        var known = new TreeMap<String, Boolean>();
        for (var type : records) {
            var prefix = type.getAnnotation(ConfigurationProperties.class).value();
            prefixes.add(prefix + ".");
            addNames(prefix, type, known);
        }
        delegated.forEach(prefix -> known.put(prefix, true));
        for (var source : environment.getPropertySources()) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                for (var name : enumerable.getPropertyNames()) {
                    var dotted = name.toLowerCase(Locale.ROOT).replace('_', '.');
                    if (prefixes.stream().anyMatch(dotted::startsWith)
                            && !isServiceLink(name, enumerable)) {
                        requireKnown(name, known);
                    }
                }
            }
        }
    }

    /** Returns whether Kubernetes set the variable for a Service such as {@code kaptan-gateway}. */
    private static boolean isServiceLink(String name, EnumerablePropertySource<?> source) {
        return Stream.of(source.getPropertyNames())
                .filter(each -> each.endsWith(SERVICE_HOST))
                .map(each -> Pattern.quote(each.substring(0, each.lastIndexOf(SERVICE_HOST))))
                .anyMatch(service ->
                        name.matches(service + "_(SERVICE_HOST|SERVICE_PORT\\w*|PORT(_\\d\\w*)?)"));
    }

    /**
     * @param names receives each property, and whether any name may follow it, as in a map
     */
    private static void addNames(String prefix, Class<?> record, Map<String, Boolean> names) {
        for (var parameter : canonicalParameters(record)) {
            var renamed = parameter.getAnnotation(Name.class);
            var name =
                    prefix
                            + "."
                            + (renamed == null
                                    ? DataObjectPropertyName.toDashedForm(parameter.getName())
                                    : renamed.value());
            var type = parameter.getType();
            names.put(
                    name,
                    Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type));
            if (type.isRecord()) {
                addNames(name, type, names);
            }
        }
    }

    private static Parameter[] canonicalParameters(Class<?> record) {
        var types =
                Stream.of(record.getRecordComponents())
                        .map(RecordComponent::getType)
                        .toArray(Class<?>[]::new);
        try {
            return record.getDeclaredConstructor(types).getParameters();
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static void requireKnown(String name, Map<String, Boolean> known) {
        var given = letters(name);
        for (var each : known.entrySet()) {
            var candidate = letters(each.getKey());
            if (each.getValue() ? given.startsWith(candidate) : given.equals(candidate)) {
                return;
            }
        }
        var similar =
                Collections.max(
                        known.keySet(),
                        Comparator.comparingInt(each -> similarity(given, letters(each))));
        boolean variable = name.startsWith("KAPTAN_");
        throw new UnknownPropertyException(
                "unknown %s %s; the most similar one is %s"
                        .formatted(
                                variable ? "environment variable" : "property",
                                name,
                                variable
                                        ? similar.replace("-", "")
                                                .replace('.', '_')
                                                .toUpperCase(Locale.ROOT)
                                        : similar));
    }

    /** Returns the form in which all spellings that Spring Boot accepts are equal. */
    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /**
     * Counts the pairs of adjacent letters that two names share, less their difference in length.
     */
    private static int similarity(String given, String known) {
        return (int)
                        IntStream.range(1, given.length())
                                .filter(end -> known.contains(given.substring(end - 1, end + 1)))
                                .count()
                - Math.abs(given.length() - known.length());
    }
}
