package dev.kaptan.nativeimage.trace;

import dev.kaptan.nativeimage.build.DeclaredReflection;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the traces of {@link Recorder} into GraalVM's {@code reachability-metadata.json}, with one
 * type on each line. It leaves out what the build derives from declarations.
 */
public final class MetadataWriter {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Classes that a JVM generates, and optional ones that the executable lacks (see the POM). */
    private static final Pattern LEFT_OUT =
            Pattern.compile(
                    "\\$Proxy\\d|^java\\.lang\\.foreign\\.|^org\\.bouncycastle\\..*provider\\.|^io\\.prometheus\\..*Protobuf");

    private final Map<String, ObjectNode> types = new TreeMap<>();
    private final List<ObjectNode> resources = new ArrayList<>();

    private MetadataWriter() {}

    /**
     * @param args the directory of traces, the directory of Kaptan's jars, and the file to add to
     */
    public static void main(String[] args) throws IOException {
        var lines = traced(Path.of(args[0]));
        var file = Path.of(args[2]);
        if (Files.exists(file)) {
            lines.addAll(lines(Files.readString(file)));
        }
        lines.removeAll(declared(Path.of(args[1])));
        Files.writeString(file, json(lines));
    }

    /** Returns the trace from which {@link #json} writes this text. */
    static Set<String> lines(String json) {
        var lines = new TreeSet<String>();
        var metadata = JSON.readTree(json);
        for (var entry : metadata.path("resources")) {
            lines.add(
                    entry.has("bundle")
                            ? "bundle\t" + entry.get("bundle").asString()
                            : "resource\t"
                                    + entry.get("module").asString()
                                    + "\t"
                                    + entry.get("glob").asString());
        }
        for (var entry : metadata.path("reflection")) {
            if (entry.get("type").isObject()) {
                lines.add("proxy\t" + joined(entry.at("/type/proxy")));
                continue;
            }
            var type = entry.get("type").asString();
            lines.add("type\t" + type);
            for (var field : entry.path("fields")) {
                lines.add(String.join("\t", "field", type, field.get("name").asString()));
            }
            for (var method : entry.path("methods")) {
                lines.add(
                        String.join(
                                "\t",
                                "method",
                                type,
                                method.get("name").asString(),
                                joined(method.get("parameterTypes"))));
            }
        }
        return lines;
    }

    private static String joined(JsonNode names) {
        return names.valueStream().map(JsonNode::asString).collect(Collectors.joining(","));
    }

    static Set<String> traced(Path directory) throws IOException {
        var lines = new TreeSet<String>();
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                var trace = Files.readAllLines(file);
                if (!trace.contains(Recorder.JVM_ONLY)) {
                    lines.addAll(trace);
                }
            }
        }
        return lines;
    }

    private static Set<String> declared(Path lib) throws IOException {
        var registry = new TraceLines();
        var declared = new DeclaredReflection(registry);
        try (var jars = Files.newDirectoryStream(lib, "kaptan-*.jar")) {
            for (var path : jars) {
                try (var jar = new JarFile(path.toFile())) {
                    jar.stream()
                            .map(entry -> entry.getName())
                            .filter(name -> name.endsWith(".class"))
                            .flatMap(name ->
                                    load(name.replaceFirst("\\.class$", "").replace('/', '.')))
                            .forEach(declared::reached);
                }
            }
        }
        return registry.lines;
    }

    /** Returns the class with a name as in Java source, unless it is generated or missing. */
    static Stream<Class<?>> load(String name) {
        if (name.endsWith("[]")) {
            return load(name.substring(0, name.length() - 2)).map(Class::arrayType);
        }
        try {
            return Stream.of(Class.forName(name, false, MetadataWriter.class.getClassLoader()));
        } catch (ClassNotFoundException | LinkageError e) {
            return Stream.empty();
        }
    }

    static String json(Set<String> lines) {
        var writer = new MetadataWriter();
        lines.forEach(line -> writer.add(line.split("\t", -1)));
        return """
        {"comment": "Written by tools/trace-native. Do not edit.",
        "reflection": [
        %s
        ],
        "resources": [
        %s
        ]}
        """
                .formatted(rows(writer.types.values()), rows(writer.resources));
    }

    private static String rows(Collection<ObjectNode> entries) {
        return entries.stream().map(ObjectNode::toString).collect(Collectors.joining(",\n"));
    }

    private void add(String[] columns) {
        var name = columns[1];
        switch (columns[0]) {
            case "bundle" -> resources.add(JSON.createObjectNode().put("bundle", name));
            case "resource" -> {
                if (!columns[2].endsWith(".class")) {
                    resources.add(
                            JSON.createObjectNode().put("module", name).put("glob", columns[2]));
                }
            }
            case "proxy" -> {
                var entry = JSON.createObjectNode();
                entry.putObject("type").set("proxy", JSON.valueToTree(name.split(",")));
                if (Stream.of(name.split(",")).allMatch(each -> load(each).findAny().isPresent())) {
                    types.put("~" + name, entry);
                }
            }
            default -> {
                if (!LEFT_OUT.matcher(name).find()) {
                    load(name).forEach(type -> addMember(type, columns));
                }
            }
        }
    }

    private void addMember(Class<?> type, String[] columns) {
        var entry =
                types.computeIfAbsent(
                        type.getTypeName(), name -> JSON.createObjectNode().put("type", name));
        if (columns[0].equals("field")
                && exists(
                        type,
                        Class::getDeclaredFields,
                        field -> field.getName().equals(columns[2]))) {
            entry.withArrayProperty("fields").addObject().put("name", columns[2]);
        } else if (columns[0].equals("method")
                && exists(
                        type,
                        MetadataWriter::executables,
                        each ->
                                TraceLines.signature(each)
                                        .equals(columns[2] + "\t" + columns[3]))) {
            var parameters = columns[3].isEmpty() ? new String[0] : columns[3].split(",");
            entry.withArrayProperty("methods")
                    .addObject()
                    .put("name", columns[2])
                    .set("parameterTypes", JSON.valueToTree(parameters));
        }
    }

    /** Libraries look for members of other releases. */
    private static <M> boolean exists(
            Class<?> type, Function<Class<?>, M[]> members, Predicate<M> test) {
        try {
            return Stream.of(members.apply(type)).anyMatch(test);
        } catch (LinkageError optionalDependency) {
            return false;
        }
    }

    private static Executable[] executables(Class<?> type) {
        return Stream.of(type.getDeclaredMethods(), type.getDeclaredConstructors())
                .flatMap(Stream::of)
                .toArray(Executable[]::new);
    }
}
