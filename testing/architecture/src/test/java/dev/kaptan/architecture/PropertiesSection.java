package dev.kaptan.architecture;

import dev.kaptan.build.SourceTree;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;

import java.io.IOException;
import java.lang.reflect.Parameter;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Renders one {@link ConfigurationProperties} record as a section of the configuration reference.
 *
 * @param type provides the property names and defaults
 * @param source its source file, which provides the descriptions
 */
record PropertiesSection(Class<?> type, String source) {

    private static final Pattern INLINE_TAG = Pattern.compile("\\{@(?:code|link) ([^}]+)}");

    static PropertiesSection read(Path file) throws IOException, ClassNotFoundException {
        var name = file.toString().replaceAll(".*/src/main/java/|\\.java$", "").replace('/', '.');
        return new PropertiesSection(Class.forName(name), Files.readString(file));
    }

    String prefix() {
        return type.getAnnotation(ConfigurationProperties.class).value();
    }

    String markdown() throws IOException, ReflectiveOperationException {
        var title =
                prefix().substring("kaptan.".length())
                        .replaceAll("[.-]", " ")
                        .replace("csi", "CSI")
                        .replace("postgresql", "PostgreSQL");
        return """
        ## %s properties

        %s

        | Property | Default | Description |
        |---|---|---|
        %s\
        """
                .formatted(capitalize(title), summary(type), rows(type, prefix()));
    }

    private String rows(Class<?> owner, String prefix)
            throws IOException, ReflectiveOperationException {
        var components = owner.getRecordComponents();
        var types = Arrays.stream(components).map(RecordComponent::getType);
        var parameters =
                owner.getDeclaredConstructor(types.toArray(Class<?>[]::new)).getParameters();
        var rows = new StringBuilder();
        for (int i = 0; i < components.length; i++) {
            var name = parameters[i].getAnnotation(Name.class);
            var key = prefix + "." + (name == null ? kebab(components[i].getName()) : name.value());
            var description = description(owner, components[i].getName());
            var nested = components[i].getType();
            if (nested.isRecord() && nested.getEnclosingClass() == type) {
                rows.append(row(key + ".*", "", summary(nested) + " " + description));
                rows.append(rows(nested, key));
            } else if (nested.isRecord() && nested.getSimpleName().endsWith("Properties")) {
                var section = read(sourceOf(nested));
                rows.append(row(key + ".*", "", section.summary(nested)));
                rows.append(section.rows(nested, key));
            } else {
                rows.append(row(key, defaultValue(parameters[i]), description));
            }
        }
        return rows.toString();
    }

    private static Path sourceOf(Class<?> type) throws IOException {
        var name = type.getName().replace('.', '/') + ".java";
        return SourceTree.mainFiles().stream()
                .filter(file -> file.endsWith(name))
                .findAny()
                .orElseThrow();
    }

    static String row(String key, String defaultValue, String description) {
        return "| `%s` | %s | %s |\n"
                .formatted(
                        key,
                        defaultValue.isEmpty() ? "" : "`" + defaultValue + "`",
                        description.strip().replace("|", "\\|"));
    }

    private static String defaultValue(Parameter parameter) {
        var annotation = parameter.getAnnotation(DefaultValue.class);
        return annotation == null ? "" : String.join(",", annotation.value());
    }

    private String summary(Class<?> owner) {
        return javadoc(owner).split("@param ", -1)[0].strip();
    }

    private String description(Class<?> owner, String component) {
        var tag = Pattern.compile("@param " + component + " (.*?)(?= @param |$)");
        var found = tag.matcher(javadoc(owner));
        return found.find() ? sentence(found.group(1).strip()) : "";
    }

    /** Returns the Javadoc of a record as one line of Markdown. */
    private String javadoc(Class<?> owner) {
        var before = source.substring(0, source.indexOf("record " + owner.getSimpleName() + "("));
        var text =
                before.substring(before.lastIndexOf("/**") + 3, before.lastIndexOf("*/"))
                        .replaceAll("(\\s*\n\\s*\\*?)+\\s*", " ");
        return INLINE_TAG
                .matcher(text)
                .replaceAll(tag -> Matcher.quoteReplacement(code(owner, tag.group(1))));
    }

    /** Javadoc refers to other properties by their Java names. */
    private static String code(Class<?> owner, String text) {
        boolean isProperty =
                Arrays.stream(owner.getRecordComponents())
                        .anyMatch(component -> component.getName().equals(text));
        return "`" + (isProperty ? kebab(text) : text) + "`";
    }

    private static String kebab(String name) {
        return name.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
    }

    private static String sentence(String text) {
        return capitalize(text) + (text.endsWith(".") ? "" : ".");
    }

    private static String capitalize(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
