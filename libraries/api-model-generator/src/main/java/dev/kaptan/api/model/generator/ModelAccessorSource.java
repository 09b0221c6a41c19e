package dev.kaptan.api.model.generator;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;

import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java source of the {@code ModelAccessor} for one model class. It follows the few Jackson
 * annotations that fabric8 uses; {@code ModelCodecsTest} fails if a new release uses others.
 */
final class ModelAccessorSource {
    private ModelAccessorSource() {}

    /** Returns whether the class is a plain bean, without a serializer of its own. */
    static boolean supports(Class<?> model) {
        return model.getSuperclass() == Object.class
                && model.isAnnotationPresent(JsonPropertyOrder.class)
                && model.isAnnotationPresent(JsonInclude.class)
                && !model.isAnnotationPresent(JsonSerialize.class);
    }

    static Stream<Field> properties(Class<?> model) {
        return Stream.of(model.getDeclaredFields())
                .filter(field -> field.isAnnotationPresent(JsonProperty.class));
    }

    static String of(Class<?> model, String accessor) {
        var order = List.of(model.getAnnotation(JsonPropertyOrder.class).value());
        var fields =
                properties(model)
                        .sorted(Comparator.comparing(field -> order.indexOf(name(field))))
                        .toList();
        String object = "((" + model.getName() + ") o)";
        var types = new StringBuilder();
        var getters = new StringBuilder();
        var setters = new StringBuilder();
        var formats = new StringBuilder();
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            String label = "  case " + i + ": ";
            types.append(label + "return " + type(field) + ";\n");
            String value = object + "." + method(field, "get") + "()";
            var include = field.getAnnotation(JsonInclude.class);
            boolean omitEmpty = include != null && include.value() == JsonInclude.Include.NON_EMPTY;
            getters.append(
                    label + "return " + (omitEmpty ? "nonEmpty(" + value + ")" : value) + ";\n");
            setters.append(
                    "%s%s.%s((%s) v); return;\n"
                            .formatted(
                                    label,
                                    object,
                                    method(field, "set"),
                                    field.getType().getName()));
            var format = field.getAnnotation(JsonFormat.class);
            if (format != null) {
                formats.append(
                        "%sreturn time(\"%s\", \"%s\");\n"
                                .formatted(label, format.pattern(), format.timezone()));
            }
        }
        var ignorals = model.getAnnotation(JsonIgnoreProperties.class);
        var source =
                new StringBuilder(
                        """
                        static final class %1$s extends ModelAccessor {
                         %1$s() { super(%2$s, "%3$s"); }
                         Object create() { return new %4$s(); }
                         JavaType type(int i, TypeFactory f) { switch (i) {
                        %5$s  default: return null; } }
                         Object get(Object o, int i) { switch (i) {
                        %6$s  default: return null; } }
                         void set(Object o, int i, Object v) { switch (i) {
                        %7$s } }
                        """
                                .formatted(
                                        accessor,
                                        ignorals != null && ignorals.ignoreUnknown(),
                                        fields.stream()
                                                .map(ModelAccessorSource::name)
                                                .collect(Collectors.joining(" ")),
                                        model.getName(),
                                        types,
                                        getters,
                                        setters));
        if (!formats.isEmpty()) {
            source.append(
                            " com.fasterxml.jackson.annotation.JsonFormat.Value format(int i) {"
                                    + " switch (i) {\n")
                    .append(formats)
                    .append("  default: return super.format(i); } }\n");
        }
        if (Stream.of(model.getMethods())
                .anyMatch(method -> method.isAnnotationPresent(JsonAnySetter.class))) {
            source.append(
                    " Map additionalProperties(Object o) { return "
                            + object
                            + ".getAdditionalProperties(); }\n"
                            + " void setAdditionalProperties(Object o, Map m) { "
                            + object
                            + ".setAdditionalProperties(m); }\n");
        }
        return source.append("}\n").toString();
    }

    private static String name(Field field) {
        return field.getAnnotation(JsonProperty.class).value();
    }

    /** Returns the name of the field's getter or setter. */
    private static String method(Field field, String prefix) {
        return Stream.of(field.getDeclaringClass().getMethods())
                .filter(method -> method.getName().startsWith(prefix) && accesses(method, field))
                .map(Method::getName)
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new IllegalStateException(field + " has no " + prefix + "ter"));
    }

    private static boolean accesses(Method method, Field field) {
        var property = method.getAnnotation(JsonProperty.class);
        return property != null
                ? property.value().equals(name(field))
                : method.getName().substring(3).equalsIgnoreCase(field.getName());
    }

    private static String type(Field field) {
        // Only embedded objects have this annotation. Their apiVersion and kind select the class.
        return field.isAnnotationPresent(JsonDeserialize.class)
                ? "f.constructType(io.fabric8.kubernetes.api.model.KubernetesResource.class)"
                : type(field.getGenericType());
    }

    private static String type(Type type) {
        if (type instanceof ParameterizedType container) {
            Type[] arguments = container.getActualTypeArguments();
            return container.getRawType() == List.class
                    ? "f.constructCollectionType(List.class, %s)".formatted(type(arguments[0]))
                    : "f.constructMapType(Map.class, %s, %s)"
                            .formatted(type(arguments[0]), type(arguments[1]));
        }
        return "f.constructType(" + type.getTypeName() + ".class)";
    }
}
