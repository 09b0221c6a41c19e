package dev.kaptan.client.json;

import com.fasterxml.jackson.annotation.Nulls;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.BeanDeserializerFactory;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.util.AccessPattern;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Reads one model class. It finds the deserializer of a property when the property first occurs, so
 * a Pod without volumes loads none of their classes.
 */
final class ModelDeserializer extends StdDeserializer<Object> {
    private final JavaType type;
    private final ModelAccessor accessor;
    private final @Nullable ModelInterner interner;
    private final Set<String> ignored;
    private final boolean skipsNulls;
    private final Map<String, Integer> indexes = new HashMap<>();
    private final AtomicReferenceArray<ValueDeserializer<Object>> properties;

    ModelDeserializer(
            JavaType type, ModelAccessor accessor, DeserializationConfig config, boolean interns) {
        super(type);
        this.interner = interns ? new ModelInterner(accessor) : null;
        this.type = type;
        this.accessor = accessor;
        var ignorals = config.getDefaultPropertyIgnorals(type.getRawClass());
        ignored = ignorals == null ? Set.of() : ignorals.findIgnoredForDeserialization();
        skipsNulls = config.getDefaultNullHandling().getValueNulls() == Nulls.SKIP;
        properties = new AtomicReferenceArray<>(accessor.names.length);
        for (int i = 0; i < accessor.names.length; i++) {
            indexes.put(accessor.names[i], i);
        }
        indexes.keySet().removeAll(ignored);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        Object object = deserialize(parser, context, accessor.create());
        return interner == null ? object : interner.intern(object);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context, Object object) {
        String name;
        if (parser.isExpectedStartObjectToken()) {
            name = parser.nextName();
        } else if (parser.hasToken(JsonToken.PROPERTY_NAME)) {
            name = parser.currentName();
        } else if (parser.hasToken(JsonToken.END_OBJECT)) {
            return object;
        } else {
            return context.handleUnexpectedToken(type, parser);
        }
        for (; name != null; name = parser.nextName()) {
            parser.nextToken();
            try {
                Integer index = indexes.get(name);
                if (index != null) {
                    readDeclared(parser, context, object, index);
                } else {
                    readUndeclared(parser, context, object, name);
                }
            } catch (RuntimeException e) {
                throw DatabindException.wrapWithPath(
                        context, e, new JacksonException.Reference(object, name));
            }
        }
        return object;
    }

    private void readDeclared(
            JsonParser parser, DeserializationContext context, Object object, int index) {
        boolean isNull = parser.hasToken(JsonToken.VALUE_NULL);
        if (isNull && skipsNulls) {
            return;
        }
        var property = properties.get(index);
        if (property == null) {
            var description = accessor.describe(index, context.getConfig());
            property = context.findContextualValueDeserializer(description.getType(), description);
            properties.set(index, property);
        }
        Object value =
                isNull ? property.getNullValue(context) : property.deserialize(parser, context);
        if (value != null || !skipsNulls) {
            accessor.set(object, index, value);
        }
    }

    private void readUndeclared(
            JsonParser parser, DeserializationContext context, Object object, String name) {
        var additional = accessor.additionalProperties(object);
        if (accessor.ignoresUnknown || ignored.contains(name)) {
            parser.skipChildren();
        } else if (additional == null) {
            context.handleUnknownProperty(parser, this, object, name);
        } else {
            additional.put(name, context.readValue(parser, Object.class));
        }
    }

    @Override
    public ValueDeserializer<?> createContextual(
            DeserializationContext context, @Nullable BeanProperty property) {
        if (!ModelCodecs.changesShape(property)) {
            return this;
        }
        var reflective =
                BeanDeserializerFactory.instance.createBeanDeserializer(
                        context, type, context.lazyIntrospectBeanDescription(type));
        reflective.resolve(context);
        return reflective.createContextual(context, property);
    }

    @Override
    public Object getEmptyValue(DeserializationContext context) {
        return accessor.create();
    }

    @Override
    public AccessPattern getEmptyAccessPattern() {
        return AccessPattern.DYNAMIC;
    }

    @Override
    public boolean isCachable() {
        return true;
    }
}
