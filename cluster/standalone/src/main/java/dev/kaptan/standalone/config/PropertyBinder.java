package dev.kaptan.standalone.config;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.env.Environment;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Creates the configuration record of a service. What the cluster decides is set by accessor; the
 * rest comes from the environment, such as {@code KAPTAN_AGENT_MAXPODS}, or is the default.
 *
 * @param <R> a record that is annotated with {@link ConfigurationProperties}, or one inside it
 */
final class PropertyBinder<R> {

    /** A method reference to the accessor of a record component. */
    interface Accessor<R, V> extends Function<R, V>, Serializable {}

    private final String prefix;
    private final Map<String, Object> values;

    private PropertyBinder(String prefix, Map<String, Object> values) {
        this.prefix = prefix;
        this.values = values;
    }

    /**
     * @throws BindException if a value is invalid
     */
    static <R> R bind(Environment environment, Class<R> type, Consumer<PropertyBinder<R>> decided) {
        var prefix = type.getAnnotation(ConfigurationProperties.class).value();
        var values = new HashMap<String, Object>();
        decided.accept(new PropertyBinder<>(prefix, values));
        var sources = new ArrayList<ConfigurationPropertySource>();
        sources.add(new MapConfigurationPropertySource(values));
        ConfigurationPropertySources.get(environment).forEach(sources::add);
        // Not Binder.get: its shared converter fails if components initialize it concurrently.
        return new Binder(sources, null, (ConversionService) null, _ -> {})
                .bindOrCreate(prefix, type);
    }

    /**
     * @param value null leaves the component to the environment
     */
    <V> PropertyBinder<R> set(Accessor<R, V> component, @Nullable V value) {
        if (value != null) {
            values.put(name(component), value);
        }
        return this;
    }

    /** Returns the binder of a nested record, of which the environment may set other components. */
    <V> PropertyBinder<V> in(Accessor<R, V> component) {
        return new PropertyBinder<>(name(component), values);
    }

    private String name(Accessor<R, ?> component) {
        try {
            var describe = component.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            var accessor = ((SerializedLambda) describe.invoke(component)).getImplMethodName();
            return prefix + "." + DataObjectPropertyName.toDashedForm(accessor);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("not a method reference: " + component, e);
        }
    }
}
