package dev.kaptan.client.json;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.ser.BeanSerializerFactory;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Writes one model class. An additional property replaces a declared one of the same name. */
final class ModelSerializer extends ValueSerializer<Object> {
    private final JavaType type;
    private final ModelAccessor accessor;
    private final Map<Integer, ValueSerializer<Object>> timeFormats = new ConcurrentHashMap<>();

    ModelSerializer(JavaType type, ModelAccessor accessor) {
        this.type = type;
        this.accessor = accessor;
    }

    @Override
    public void serialize(Object object, JsonGenerator out, SerializationContext context) {
        var additional = accessor.additionalProperties(object);
        out.writeStartObject(object);
        for (int i = 0; i < accessor.names.length; i++) {
            Object value = accessor.get(object, i);
            String name = accessor.names[i];
            if (value == null
                    || value instanceof ModelAccessor.Omitted
                    || (additional != null && additional.get(name) != null)) {
                continue;
            }
            try {
                out.writeName(name);
                if (value instanceof ZonedDateTime) {
                    timeFormat(i, context).serialize(value, out, context);
                } else {
                    write(value, out, context);
                }
            } catch (RuntimeException e) {
                throw DatabindException.wrapWithPath(
                        context, e, new JacksonException.Reference(object, name));
            }
        }
        if (additional != null && !additional.isEmpty()) {
            writeEntries(additional, out, context);
        }
        out.writeEndObject();
    }

    private ValueSerializer<Object> timeFormat(int index, SerializationContext context) {
        return timeFormats.computeIfAbsent(
                index,
                unused ->
                        context.findPrimaryPropertySerializer(
                                ZonedDateTime.class,
                                accessor.describe(index, context.getConfig())));
    }

    /** Writes lists and maps itself, because Jackson would introspect each implementation. */
    private static void write(
            @Nullable Object value, JsonGenerator out, SerializationContext context) {
        if (value instanceof String text) {
            out.writeString(text);
        } else if (value instanceof List<?> list) {
            out.writeStartArray(list);
            for (Object element : list) {
                write(element, out, context);
            }
            out.writeEndArray();
        } else if (value instanceof Map<?, ?> map) {
            out.writeStartObject(map);
            writeEntries(map, out, context);
            out.writeEndObject();
        } else {
            context.writeValue(out, value);
        }
    }

    private static void writeEntries(
            Map<?, ?> map, JsonGenerator out, SerializationContext context) {
        Map<?, ?> ordered =
                context.isEnabled(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                        ? new TreeMap<>(map)
                        : map;
        for (var entry : ordered.entrySet()) {
            if (entry.getKey() == null) {
                throw DatabindException.from(out, "a map has a null key");
            }
            out.writeName(entry.getKey().toString());
            write(entry.getValue(), out, context);
        }
    }

    @Override
    public ValueSerializer<?> createContextual(
            SerializationContext context, @Nullable BeanProperty property) {
        if (!ModelCodecs.changesShape(property)) {
            return this;
        }
        var reflective =
                BeanSerializerFactory.instance.createSerializer(
                        context, type, context.lazyIntrospectBeanDescription(type), null);
        reflective.resolve(context);
        return reflective.createContextual(context, property);
    }
}
