package dev.kaptan.client.json;

import com.fasterxml.jackson.annotation.JsonFormat;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyMetadata;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.type.TypeFactory;

import java.util.List;
import java.util.Map;
import java.util.TimeZone;

/**
 * The JSON properties of one model class, by their index in the order of writing. {@code
 * ModelAccessorGenerator} writes the subclasses during the build.
 */
abstract class ModelAccessor {
    /** Stands for an empty collection that is not written. */
    enum Omitted {
        LIST,
        MAP
    }

    final boolean ignoresUnknown;
    final String[] names;

    ModelAccessor(boolean ignoresUnknown, String spaceSeparatedNames) {
        this.ignoresUnknown = ignoresUnknown;
        names = spaceSeparatedNames.isEmpty() ? new String[0] : spaceSeparatedNames.split(" ");
    }

    static @Nullable ModelAccessor of(Class<?> type) {
        return (ModelAccessor) GeneratedAccessors.create(type.getName());
    }

    abstract Object create();

    abstract JavaType type(int index, TypeFactory types);

    /** Returns the value to write, or null or an {@link Omitted} to omit the property. */
    abstract @Nullable Object get(Object object, int index);

    abstract void set(Object object, int index, @Nullable Object value);

    JsonFormat.Value format(int index) {
        return JsonFormat.Value.empty();
    }

    /** Returns the object's map of undeclared properties, or null if it has none. */
    @Nullable Map<String, @Nullable Object> additionalProperties(Object object) {
        return null;
    }

    /** Replaces the map of undeclared properties, if the object has one. */
    void setAdditionalProperties(Object object, Map<String, Object> properties) {}

    /** Describes a property to Jackson's own codecs, as introspection would. */
    final BeanProperty describe(int index, MapperConfig<?> config) {
        var nulls = config.getDefaultNullHandling();
        var metadata =
                PropertyMetadata.STD_OPTIONAL.withNulls(
                        nulls.nonDefaultValueNulls(), nulls.nonDefaultContentNulls());
        var type = type(index, config.getTypeFactory());
        return new BeanProperty.Std(new PropertyName(names[index]), type, null, null, metadata) {
            @Override
            public JsonFormat.Value findPropertyFormat(MapperConfig<?> unused, Class<?> base) {
                return format(index);
            }
        };
    }

    static JsonFormat.Value time(String pattern, String zone) {
        return JsonFormat.Value.forPattern(pattern).withTimeZone(TimeZone.getTimeZone(zone));
    }

    static @Nullable Object nonEmpty(@Nullable List<?> list) {
        return list != null && list.isEmpty() ? Omitted.LIST : list;
    }

    static @Nullable Object nonEmpty(@Nullable Map<?, ?> map) {
        return map != null && map.isEmpty() ? Omitted.MAP : map;
    }
}
