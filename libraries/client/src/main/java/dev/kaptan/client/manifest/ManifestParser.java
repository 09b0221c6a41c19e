package dev.kaptan.client.manifest;

import dev.kaptan.client.json.ModelSerialization;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;

import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.DatabindException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses the objects in a YAML or JSON manifest. */
public final class ManifestParser {
    private static final Pattern NOT_IN_PATH = Pattern.compile("[/%?#]");
    private static final int MAX_PATH_DEPTH = 10;

    private final String file;
    private final List<ManifestObject> objects = new ArrayList<>();

    private ManifestParser(String file) {
        this.file = file;
    }

    /**
     * Returns all objects in order, flattening any {@code List}.
     *
     * @param file the file name for error messages
     * @throws ManifestException if the text is not a sequence of objects
     */
    public static List<ManifestObject> parse(String file, String text) {
        var found = new ManifestParser(file);
        var settings = LoadSettings.builder().setLabel(file).build();
        try {
            var nodes = new Compose(settings).composeAllFromString(text).iterator();
            var values = new Load(settings).loadAllFromString(text).iterator();
            while (nodes.hasNext() && values.hasNext()) {
                var node = nodes.next();
                var value = values.next();
                if (value != null) {
                    found.add(node, value);
                }
            }
        } catch (MarkedYamlEngineException malformed) {
            int line = malformed.getProblemMark().map(mark -> mark.getLine() + 1).orElse(1);
            throw new ManifestException(
                    file + ":" + line + ": " + malformed.getProblem(), malformed);
        } catch (YamlEngineException malformed) {
            throw new ManifestException(file + ": " + malformed.getMessage(), malformed);
        }
        return List.copyOf(found.objects);
    }

    private void add(Node node, Object value) {
        var place = file + ":" + FieldLineLocator.line(node) + ": ";
        if (!(node instanceof MappingNode mapping) || !(value instanceof Map<?, ?> fields)) {
            throw new ManifestException(place + "expected an object with apiVersion and kind");
        }
        if (String.valueOf(fields.get("kind")).endsWith("List")
                && fields.get("items") instanceof List<?> items
                && FieldLineLocator.value(mapping, "items") instanceof SequenceNode sequence) {
            for (int i = 0; i < items.size(); i++) {
                add(sequence.getValue().get(i), items.get(i));
            }
            return;
        }
        for (var field : List.of("apiVersion", "kind", "metadata")) {
            if (fields.get(field) == null) {
                throw new ManifestException(place + "the object has no " + field);
            }
        }
        var object = read(mapping, value);
        requireValidPathSegment(mapping, "metadata.name", object.getMetadata().getName());
        requireValidPathSegment(mapping, "metadata.namespace", object.getMetadata().getNamespace());
        objects.add(new ManifestObject(file, node, object));
    }

    private GenericKubernetesResource read(MappingNode node, Object value) {
        try {
            return ModelSerialization.SHARED.unmarshal(
                    ModelSerialization.SHARED.asJson(value), GenericKubernetesResource.class);
        } catch (RuntimeException unreadable) {
            throw invalidField(node, unreadableField(unreadable), "has the wrong type", unreadable);
        }
    }

    /** Returns the path of the field that failed to deserialize, or "" for the whole object. */
    private static String unreadableField(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DatabindException mismatch) {
                return mismatch.getPath().stream()
                        .limit(MAX_PATH_DEPTH)
                        .map(JacksonException.Reference::getPropertyName)
                        .takeWhile(Objects::nonNull)
                        .collect(Collectors.joining("."));
            }
        }
        return "";
    }

    /** Rejects names that are unsafe in a URL path, because fabric8 does not escape them. */
    private void requireValidPathSegment(MappingNode node, String field, @Nullable String name) {
        if (name == null) {
            return;
        }
        var sign = NOT_IN_PATH.matcher(name);
        if (sign.find()) {
            throw invalidField(
                    node,
                    field,
                    "Invalid value: \"%s\": may not contain '%s'".formatted(name, sign.group()),
                    null);
        }
        if (name.equals(".") || name.equals("..")) {
            throw invalidField(
                    node,
                    field,
                    "Invalid value: \"%s\": may not be '%s'".formatted(name, name),
                    null);
        }
    }

    private ManifestException invalidField(
            MappingNode node, String field, String message, @Nullable Throwable cause) {
        return new ManifestException(
                "%s:%d: %s %s"
                        .formatted(
                                file,
                                FieldLineLocator.line(node, field),
                                field.isEmpty() ? "the object" : field + ":",
                                message),
                cause);
    }
}
