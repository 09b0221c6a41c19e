package dev.kaptan.api.model.generator;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Writes {@code dev.kaptan.client.json.GeneratedAccessors}, through which the client's JSON codecs
 * read and write fabric8's model classes without reflection. It covers the core kinds, the classes
 * that main sources name, their list classes, and all types of their fields.
 *
 * <p>The arguments are the root of the repository and the directory for generated sources.
 * fabric8's model must be on the class path.
 */
public final class ModelAccessorGenerator {
    private static final String MODEL = "io.fabric8.kubernetes.api.model.";
    private static final Pattern CLASS_NAME =
            Pattern.compile(Pattern.quote(MODEL) + "[.a-z0-9]*[A-Z]\\w*");
    private static final Set<String> SKIPPED_DIRECTORIES =
            Set.of("target", "test", "testing", "examples", "node_modules");

    /** What fabric8's client exchanges with the server, whether or not our sources name it. */
    private static final List<String> PROTOCOL =
            List.of("APIGroupList", "APIResourceList", "DeleteOptions", "Status", "WatchEvent");

    private final Map<String, Class<?>> classes = new TreeMap<>();

    private ModelAccessorGenerator() {}

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        var generator = new ModelAccessorGenerator();
        PROTOCOL.forEach(name -> generator.add(MODEL + name));
        // fabric8 finds the path of a core kind only through its class, never through discovery.
        registered().stream()
                .filter(name -> name.lastIndexOf('.') < MODEL.length())
                .forEach(generator::add);
        for (String name : namesIn(Path.of(arguments[0]).toRealPath())) {
            String model = name.replaceFirst("(Builder|Fluent)$", "");
            generator.add(model);
            generator.add(model + "List");
        }
        String source = generator.source();
        Path file = Path.of(arguments[1], "dev/kaptan/client/json/GeneratedAccessors.java");
        // An unchanged file keeps its time, so that Maven does not compile the module again.
        if (!Files.exists(file) || !Files.readString(file).equals(source)) {
            Files.createDirectories(file.getParent());
            Files.writeString(file, source);
        }
    }

    private static Set<String> namesIn(Path root) throws IOException {
        var names = new TreeSet<String>();
        Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes unused) {
                        String name = String.valueOf(directory.getFileName());
                        boolean skipped =
                                name.startsWith(".") || SKIPPED_DIRECTORIES.contains(name);
                        return skipped && !directory.equals(root)
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                            throws IOException {
                        if (attributes.isRegularFile() && file.toString().endsWith(".java")) {
                            CLASS_NAME
                                    .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                                    .results()
                                    .forEach(match -> names.add(match.group()));
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    /** The working tree may hold a cluster's data, which belongs to root. */
                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return names;
    }

    private void add(String name) {
        var loader = getClass().getClassLoader();
        if (loader.getResource(name.replace('.', '/') + ".class") == null) {
            return;
        }
        try {
            add(Class.forName(name, false, loader));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private void add(Type type) {
        if (type instanceof ParameterizedType container) {
            List.of(container.getActualTypeArguments()).forEach(this::add);
        } else if (type instanceof Class<?> model
                && model.getName().startsWith(MODEL)
                && classes.putIfAbsent(model.getName(), model) == null) {
            ModelAccessorSource.properties(model).forEach(field -> add(field.getGenericType()));
        }
    }

    private String source() throws IOException, ReflectiveOperationException {
        var lookups = new StringBuilder();
        var accessors = new StringBuilder();
        int count = 0;
        for (Class<?> model : classes.values()) {
            if (ModelAccessorSource.supports(model)) {
                String name = "A" + count++;
                lookups.append("case \"%s\": return new %s();\n".formatted(model.getName(), name));
                accessors.append(ModelAccessorSource.of(model, name));
            }
        }
        // With a narrower return type than Object, the verifier would load every accessor.
        return """
        // Generated by ModelAccessorGenerator.
        package dev.kaptan.client.json;

        import java.util.List;
        import java.util.Map;
        import tools.jackson.databind.JavaType;
        import tools.jackson.databind.type.TypeFactory;

        @SuppressWarnings({"unchecked", "rawtypes", "deprecation"})
        final class GeneratedAccessors {
        static Object create(String className) { switch (className) {
        %sdefault: return null; } }
        static Class kind(String apiVersionAndKind) { switch (apiVersionAndKind) {
        %sdefault: return null; } }
        %s}
        """
                .formatted(lookups, kinds(), accessors);
    }

    /** Returns the cases for the covered classes that fabric8 registers by apiVersion and kind. */
    private String kinds() throws IOException, ReflectiveOperationException {
        Class<?> names = Class.forName(MODEL + "HasMetadata");
        var cases = new TreeMap<String, String>();
        for (String name : registered()) {
            Class<?> model = classes.get(name);
            if (model != null) {
                Object apiVersion =
                        names.getMethod("getApiVersion", Class.class).invoke(null, model);
                Object kind = names.getMethod("getKind", Class.class).invoke(null, model);
                cases.put(apiVersion + "/" + kind, name);
            }
        }
        var source = new StringBuilder();
        cases.forEach((key, model) ->
                source.append("case \"%s\": return %s.class;\n".formatted(key, model)));
        return source.toString();
    }

    /** Returns the names of the classes in fabric8's registry of kinds. */
    private static List<String> registered() throws IOException {
        var names = new ArrayList<String>();
        String services = "META-INF/services/" + MODEL + "KubernetesResource";
        for (var file :
                Collections.list(
                        ModelAccessorGenerator.class.getClassLoader().getResources(services))) {
            try (var in = file.openStream()) {
                names.addAll(
                        new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
            }
        }
        return names;
    }
}
