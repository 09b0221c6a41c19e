package dev.kaptan.cli.clusterfile;

import dev.kaptan.api.model.json.MalformedBodyException;
import dev.kaptan.api.model.json.Yaml;
import dev.kaptan.client.manifest.FieldLineLocator;
import dev.kaptan.helpers.UserException;
import dev.kaptan.service.FileErrors;
import dev.kaptan.service.FileLimit;

import org.apache.commons.text.similarity.LevenshteinDistance;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.StringNode;
import tools.jackson.dataformat.toml.TomlMapper;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * A value in a cluster file, which may be absent. A mistake is recorded with its line, and reading
 * goes on, so that the user learns of all at once.
 *
 * @param path names the field in messages
 * @param pointer the field's path for {@code lines}
 */
record FileField(
        JsonNode value, String path, String pointer, ToIntFunction<String> lines, Report report) {

    /** What the user is told about a file. */
    record Report(String file, Set<String> problems, Set<String> notes) {}

    /** Reads the first document of a file. */
    static FileField of(String file, String text) {
        var report = new Report(file, new LinkedHashSet<>(), new LinkedHashSet<>());
        try {
            return new FileField(
                    parse(text), "", "", new FieldLineLocator(file, text, 0, "")::line, report);
        } catch (MalformedBodyException e) {
            throw new UserException(file + " is not YAML: " + e.getMessage(), e);
        }
    }

    /** As in kind, the field decides the type: a label 1.10 does not become 1.1. */
    private static JsonNode parse(String yaml) {
        return Yaml.parseAsText(yaml.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads the YAML in this field's block of text. */
    FileField embeddedYaml() {
        var inner = new FieldLineLocator(report.file(), text(), 0, "");
        try {
            return new FileField(
                    parse(text()),
                    path,
                    "",
                    below -> lines.applyAsInt(pointer) + inner.line(below),
                    report);
        } catch (MalformedBodyException e) {
            refuse("is not YAML: " + e.getMessage());
            return with(MissingNode.getInstance());
        }
    }

    /** Reads the TOML in a text that this field holds or names. */
    FileField toml(String text) {
        try {
            return with(TomlMapper.shared().readTree(text));
        } catch (JacksonException e) {
            refuse("is not TOML: " + e.getOriginalMessage());
            return with(MissingNode.getInstance());
        }
    }

    /** Returns the text of a file that this field names, as a value in its place. */
    FileField contentOf(Path file) {
        try {
            return with(StringNode.valueOf(FileLimit.SETTINGS.readString(file)));
        } catch (IOException e) {
            refuse("cannot be read: " + FileErrors.message(e));
            return with(MissingNode.getInstance());
        }
    }

    /** Returns another value in this field's place. All its fields have this one's line. */
    FileField with(JsonNode other) {
        return new FileField(other, path, "", _ -> lines.applyAsInt(pointer), report);
    }

    boolean isSet() {
        return !value.isMissingNode() && !value.isNull();
    }

    FileField get(String key) {
        var name = key.matches("[-\\w]+") ? (path.isEmpty() ? "" : ".") + key : "[" + key + "]";
        return new FileField(
                value.path(key), path + name, pointer + "[" + key + "]", lines, report);
    }

    /** Returns the items of a list; none if it is absent. */
    List<FileField> items() {
        if (isSet() && !value.isArray()) {
            refuse("must be a list");
            return List.of();
        }
        return IntStream.range(0, value.size())
                .mapToObj(i ->
                        new FileField(
                                value.get(i),
                                path + "[" + i + "]",
                                pointer + "[" + i + "]",
                                lines,
                                report))
                .toList();
    }

    /** Like {@link #items}, but a single value is a list of one. */
    List<FileField> itemsOrSelf() {
        return isSet() && !value.isArray() ? List.of(this) : items();
    }

    /** Returns the entries of a map that have a value; none if it is absent. */
    Map<String, FileField> entries() {
        if (isSet() && !value.isObject()) {
            refuse("must be a map");
        }
        var entries = new LinkedHashMap<String, FileField>();
        value.propertyNames().stream()
                .filter(key -> get(key).isSet())
                .forEach(key -> entries.put(key, get(key)));
        return entries;
    }

    /** Returns a single value as text; empty if it is absent. */
    String text() {
        if (value.isContainer()) {
            refuse("must be a single value");
        }
        return isSet() && !value.isContainer() ? value.asString() : "";
    }

    String textOr(String fallback) {
        return text().isEmpty() ? fallback : text();
    }

    /** Returns false if it is absent. */
    boolean flag() {
        if (!text().matches("(?i)true|yes|on|false|no|off|")) {
            refuse("must be true or false");
        }
        return text().matches("(?i)true|yes|on");
    }

    int count(int fallback, int max) {
        if (!text().matches("\\d{0,9}") || Integer.parseInt(textOr("0")) > max) {
            refuse("must be a number up to " + max);
            return fallback;
        }
        return isSet() ? Integer.parseInt(textOr("0")) : fallback;
    }

    /**
     * Refuses the keys of this map that are not known.
     *
     * @param known separated by spaces
     */
    FileField keys(String known) {
        var valid = List.of(known.strip().split("\\s+"));
        for (var key : entries().keySet()) {
            if (!valid.contains(key)) {
                var nearest =
                        Collections.min(
                                valid,
                                Comparator.comparing(each ->
                                        LevenshteinDistance.getDefaultInstance().apply(key, each)));
                get(key).refuse("is an unknown key; the nearest is " + nearest);
            }
        }
        return this;
    }

    /** Records why Kaptan does not start from this file. */
    void refuse(String reason) {
        report.problems().add(describe() + reason);
    }

    void refuseIfSet(String reason) {
        if (isSet() && !(value.isContainer() ? value.isEmpty() : text().isEmpty())) {
            refuse("is not supported: " + reason);
        }
    }

    /** Records a difference from kind or k3d that does not change what the cluster does. */
    void note(String difference) {
        if (isSet()) {
            report.notes().add(describe() + difference);
        }
    }

    private String describe() {
        return "%s:%d: %s"
                .formatted(
                        report.file(),
                        Math.max(1, lines.applyAsInt(pointer)),
                        path.isEmpty() ? "" : path + " ");
    }
}
