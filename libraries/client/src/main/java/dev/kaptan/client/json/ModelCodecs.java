package dev.kaptan.client.json;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.runtime.RawExtension;
import io.fabric8.kubernetes.internal.KubernetesDeserializer;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.HandlerInstantiator;
import tools.jackson.databind.cfg.MapperBuilder;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.TypeResolverBuilder;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.Serializers;

import java.util.function.Function;

/**
 * Makes a Jackson mapper use the generated accessors of the model classes. The codecs follow the
 * mapper's null handling, its ignored properties by class and its order of map entries, but not
 * mix-ins.
 */
public final class ModelCodecs {
    private ModelCodecs() {}

    /** Adds the codecs to a builder and returns it. Each is created when it is first needed. */
    public static <M extends ObjectMapper, B extends MapperBuilder<M, B>> B addTo(
            MapperBuilder<M, B> builder) {
        return builder.addModule(new CodecModule(false)).handlerInstantiator(new LazyKinds());
    }

    /** Like {@link #addTo}, but the decoded objects share their equal parts, and are read-only. */
    public static <M extends ObjectMapper, B extends MapperBuilder<M, B>> B addInterningTo(
            MapperBuilder<M, B> builder) {
        return builder.addModule(new CodecModule(true)).handlerInstantiator(new LazyKinds());
    }

    /** Returns whether a user's class embeds a model class in a way that needs reflection. */
    static boolean changesShape(@Nullable BeanProperty property) {
        return property != null
                && (property.getAnnotation(JsonUnwrapped.class) != null
                        || property.getAnnotation(JsonIgnoreProperties.class) != null
                        || property.getAnnotation(JsonIncludeProperties.class) != null
                        || property.getAnnotation(JsonTypeInfo.class) != null);
    }

    private static final class CodecModule extends SimpleModule
            implements Serializers, Deserializers {

        private final boolean interns;

        CodecModule(boolean interns) {
            this.interns = interns;
        }

        @Override
        public void setupModule(SetupContext context) {
            context.addSerializers(this).addDeserializers(this);
        }

        @Override
        public @Nullable ValueSerializer<?> findSerializer(
                SerializationConfig config,
                JavaType type,
                BeanDescription.Supplier description,
                JsonFormat.Value format) {
            var accessor = ModelAccessor.of(type.getRawClass());
            return accessor == null ? null : new ModelSerializer(type, accessor);
        }

        @Override
        public @Nullable ValueDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
            if (type.hasRawClass(IntOrString.class)) {
                return new AnyValueDeserializer(IntOrString::new);
            }
            if (type.hasRawClass(RawExtension.class)) {
                return new AnyValueDeserializer(RawExtension::new);
            }
            var accessor = ModelAccessor.of(type.getRawClass());
            return accessor == null ? null : new ModelDeserializer(type, accessor, config, interns);
        }

        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return ModelAccessor.of(type) != null;
        }
    }

    /** Reads a class that wraps any JSON value. */
    private static final class AnyValueDeserializer extends ValueDeserializer<Object> {
        private final Function<@Nullable Object, Object> constructor;

        AnyValueDeserializer(Function<@Nullable Object, Object> constructor) {
            this.constructor = constructor;
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            return constructor.apply(context.readValue(parser, Object.class));
        }

        @Override
        public boolean isCachable() {
            return true;
        }
    }

    /** Replaces fabric8's deserializer by kind. For null, Jackson creates the handler itself. */
    private static final class LazyKinds extends HandlerInstantiator {
        @Override
        public @Nullable ValueDeserializer<?> deserializerInstance(
                DeserializationConfig config, Annotated annotated, Class<?> type) {
            return type == KubernetesDeserializer.class ? KindDeserializer.INSTANCE : null;
        }

        @Override
        public @Nullable KeyDeserializer keyDeserializerInstance(
                DeserializationConfig config, Annotated annotated, Class<?> type) {
            return null;
        }

        @Override
        public @Nullable ValueSerializer<?> serializerInstance(
                SerializationConfig config, Annotated annotated, Class<?> type) {
            return null;
        }

        @Override
        public @Nullable TypeResolverBuilder<?> typeResolverBuilderInstance(
                MapperConfig<?> config, Annotated annotated, Class<?> type) {
            return null;
        }

        @Override
        public @Nullable TypeIdResolver typeIdResolverInstance(
                MapperConfig<?> config, Annotated annotated, Class<?> type) {
            return null;
        }
    }
}
