package dev.kaptan.standalone.config;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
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

    /** The name of the environment's source that has the values of {@code --set}. */
    static final String OPTIONS = "options";

    private final String prefix;
    private final Map<String, Object> values;
    private final Map<String, Object> defaults;

    private PropertyBinder(
            String prefix, Map<String, Object> values, Map<String, Object> defaults) {
        this.defaults = defaults;
        this.prefix = prefix;
        this.values = values;
    }

    /**
     * @throws BindException if a value is invalid
     */
    static <R> R bind(Environment environment, Class<R> type, Consumer<PropertyBinder<R>> decided) {
        var prefix = type.getAnnotation(ConfigurationProperties.class).value();
        var values = new HashMap<String, Object>();
        var defaults = new HashMap<String, Object>();
        decided.accept(new PropertyBinder<>(prefix, values, defaults));
        requireNotSet(environment, values.keySet());
        var sources = new ArrayList<ConfigurationPropertySource>();
        sources.add(new MapConfigurationPropertySource(values));
        ConfigurationPropertySources.get(environment).forEach(sources::add);
        sources.add(new MapConfigurationPropertySource(defaults));
        // Not Binder.get: its shared converter fails if components initialize it concurrently.
        return new Binder(sources, null, (ConversionService) null, _ -> {})
                .bindOrCreate(prefix, type);
    }

    /** Such a value would have no effect. */
    private static void requireNotSet(Environment environment, Set<String> decided) {
        var options = ((ConfigurableEnvironment) environment).getPropertySources().get(OPTIONS);
        var given = options == null ? null : ConfigurationPropertySource.from(options);
        for (var name : decided) {
            if (given != null
                    && given.getConfigurationProperty(ConfigurationPropertyName.of(name)) != null) {
                throw new UserException(
                        "--set cannot change %s, which follows from the cluster's other options and files"
                                .formatted(name));
            }
        }
    }

    /** Sets a component unless the environment does. */
    <V> PropertyBinder<R> setDefault(Accessor<R, V> component, V value) {
        defaults.put(name(component), value);
        return this;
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
        return new PropertyBinder<>(name(component), values, defaults);
    }

    private String name(Accessor<R, ?> component) {
        try {
            var describe = component.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            var accessor = ((SerializedLambda) describe.invoke(component)).getImplMethodName();
            return prefix + "." + DataObjectPropertyName.toDashedForm(accessor);
        } catch (ReflectiveOperationException e) {
            throw new UserException("not a method reference: " + component, e);
        }
    }
}
