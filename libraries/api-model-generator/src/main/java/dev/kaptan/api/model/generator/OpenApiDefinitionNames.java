package dev.kaptan.api.model.generator;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Maps the Kubernetes Java client's model classes to upstream's OpenAPI definition names, which
 * consist of a Go package and a type name. The package comes from the type's declaration, or else
 * from the first type that refers to it. A class with a group prefix, such as {@code
 * EventsV1EventSeries}, always takes the referring type's package.
 */
final class OpenApiDefinitionNames {

    private static final String MODELS = "io.kubernetes.client.openapi.models.";

    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, String> declared = new HashMap<>();

    /**
     * Indexes the declared types of the shared Go packages by simple name.
     *
     * @param known the full names of the declared types
     * @param shared the packages whose types other packages refer to; the first match wins
     */
    OpenApiDefinitionNames(Set<String> known, Iterable<String> shared) {
        for (String goPackage : shared) {
            for (String name : known) {
                if (name.startsWith(goPackage + ".")) {
                    declared.putIfAbsent(simpleName(name), name);
                }
            }
        }
    }

    /** Returns the definition name of a class that a type in {@code goPackage} refers to. */
    String of(Class<?> model, String goPackage) {
        return names.computeIfAbsent(
                model,
                type -> {
                    String own = typeName(type);
                    boolean unique = type.getSimpleName().startsWith("V");
                    String known = unique ? declared.get(own) : null;
                    return known != null ? known : goPackage + "." + own;
                });
    }

    void assign(Class<?> model, String name) {
        names.putIfAbsent(model, name);
    }

    static String simpleName(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    static String goPackage(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    /**
     * Returns {@code PodSpec} for {@code V1PodSpec} and {@code EventSeries} for {@code
     * CoreV1EventSeries}.
     */
    private static String typeName(Class<?> model) {
        return model.getSimpleName().replaceFirst("^[A-Z]?[a-z]*V[0-9]+((alpha|beta)[0-9]+)?", "");
    }

    static boolean exists(String name) {
        return OpenApiDefinitionNames.class.getResource(
                        "/" + (MODELS + name).replace('.', '/') + ".class")
                != null;
    }

    static Class<?> model(String name) {
        try {
            return Class.forName(MODELS + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    "the published model has no class " + name + "; set 'model' in the declaration",
                    e);
        }
    }
}
