package dev.kaptan.service.boot;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.core.env.ConfigurableEnvironment;

import java.util.List;
import java.util.stream.Stream;

/**
 * Stops a start if a property or an environment variable has the prefix of a service, such as
 * {@code kaptan.agent}, but names none of its settings. Spring Boot would ignore it.
 */
public final class UnknownPropertyCheck implements BeanFactoryPostProcessor {

    private final List<String> delegated;

    public UnknownPropertyCheck() {
        this(List.of());
    }

    /**
     * @param delegated the prefixes of properties that a plugin binds by itself
     */
    public UnknownPropertyCheck(List<String> delegated) {
        this.delegated = delegated;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        KnownProperties.requireKnown(
                beans.getBean(ConfigurableEnvironment.class),
                Stream.of(beans.getBeanNamesForType(Record.class, false, false))
                        .<Class<?>>flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                        .filter(type -> type.getName().startsWith("dev.kaptan."))
                        .filter(type -> type.isAnnotationPresent(ConfigurationProperties.class))
                        .toList(),
                delegated);
    }
}
