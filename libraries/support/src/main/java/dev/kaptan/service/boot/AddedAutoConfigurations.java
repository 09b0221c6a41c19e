package dev.kaptan.service.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationImportSelector;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AnnotationAttributes;
import org.springframework.core.type.AnnotationMetadata;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Applies the auto-configurations of the JARs that a user has added to a service's class path, with
 * Spring Boot's conditions and ordering. Spring's own are left out: a service imports the few that
 * it needs, because evaluating all of them would slow its start.
 */
public final class AddedAutoConfigurations {

    private static final List<String> SHIPPED = List.of("org.springframework.", "dev.kaptan.");

    private AddedAutoConfigurations() {}

    /** Adds them to an application, and returns it. Changes nothing if there are none. */
    public static SpringApplication addTo(SpringApplication application) {
        if (!candidates(application.getClassLoader()).isEmpty()) {
            application.addPrimarySources(List.of(Importer.class));
        }
        return application;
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
