package dev.kaptan.service.boot;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

import java.io.File;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Applies the auto-configurations of the JARs that a user has added to a service's class path, with
 * Spring Boot's conditions and ordering. Spring's own are left out: a service imports the few that
 * it needs, because evaluating all of them would slow its start.
 */
public final class AddedAutoConfigurations {

    private static final List<String> SHIPPED = List.of("org.springframework.", "dev.kaptan.");

    /** The image's entrypoint sets it to the JARs that are not Kaptan's own. */
    private static final String ADDED_JARS = "kaptan.added-jars";

    private AddedAutoConfigurations() {}

    /**
     * Adds them to an application, and returns it. The services of the plugin type become beans
     * too, so a JAR that is made for {@code kaptan up --plugins} works unchanged.
     */
    public static SpringApplication addTo(SpringApplication application, Class<?> pluginType) {
        application.addInitializers(context ->
                context.addBeanFactoryPostProcessor(
                        beans -> addServices(beans, context.getEnvironment(), pluginType)));
        if (!candidates(application.getClassLoader()).isEmpty()) {
            application.addPrimarySources(List.of(Importer.class));
        }
        return application;
    }

    /**
     * Runs after the auto-configurations, whose beans take the place of services of their class.
     */
    private static void addServices(
            ConfigurableListableBeanFactory beans, Environment environment, Class<?> type) {
        var added =
                Stream.of(environment.getProperty(ADDED_JARS, "").split(File.pathSeparator))
                        .filter(each -> !each.isEmpty())
                        .map(Path::of)
                        .toList();
        try {
            PluginJars.requireUsable(
                    added, type, true, environment.containsProperty("spring.main.sources"));
            for (Object plugin :
                    PluginJars.load(type, Objects.requireNonNull(beans.getBeanClassLoader()))) {
                if (beans.getBeanNamesForType(plugin.getClass(), false, false).length == 0) {
                    beans.registerSingleton(plugin.getClass().getName(), plugin);
                }
            }
        } catch (IllegalArgumentException e) {
            throw new PluginLoadException(String.valueOf(e.getMessage()));
        }
    }

    /** A plugin JAR is unusable. */
    static final class PluginLoadException extends UserException {

        private static final long serialVersionUID = 1L;

        PluginLoadException(String message) {
            super(message);
        }
    }

    /** Reports it without a stack trace. */
    static final class Analyzer extends AbstractFailureAnalyzer<PluginLoadException> {
        @Override
        protected FailureAnalysis analyze(Throwable failure, PluginLoadException cause) {
            return new FailureAnalysis(cause.getMessage(), "Correct or remove that JAR.", cause);
        }
    }

    private static List<String> candidates(@Nullable ClassLoader loader) {
        return ImportCandidates.load(AutoConfiguration.class, loader).getCandidates().stream()
                .filter(name -> SHIPPED.stream().noneMatch(name::startsWith))
                .toList();
    }

    @Configuration(proxyBeanMethods = false)
    @Import(Selector.class)
    static class Importer {}

    static class Selector extends AutoConfigurationImportSelector {
        @Override
        protected List<String> getCandidateConfigurations(
                AnnotationMetadata metadata, @Nullable AnnotationAttributes attributes) {
            return candidates(getBeanClassLoader());
        }

        @Override
        protected @Nullable AnnotationAttributes getAttributes(AnnotationMetadata metadata) {
            return null;
        }

        @Override
        protected Set<String> getExclusions(
                AnnotationMetadata metadata, @Nullable AnnotationAttributes attributes) {
            return new HashSet<>(getExcludeAutoConfigurationsProperty());
        }
    }
}
