package dev.kaptan.spring;

import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.spring.AuthenticationProviderAdapter;
import dev.kaptan.plugin.spring.AuthorizationManagerAdapter;
import dev.kaptan.plugin.spring.SecurityEventPublisher;
import dev.kaptan.service.boot.UnknownPropertyCheck;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.util.ClassUtils;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

import javax.sql.DataSource;

/**
 * Starts a {@link KaptanCluster} with the application's {@link Plugin} beans, in {@code @Order}
 * order. The cluster is ready before any bean that injects it or its {@link KubernetesClient} is
 * created, so a plugin bean must inject those lazily.
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(name = "kaptan.cluster.enabled", matchIfMissing = true)
@EnableConfigurationProperties(KaptanClusterProperties.class)
@Import(UnknownPropertyCheck.class)
public final class KaptanClusterAutoConfiguration {

    private static final String AUTHORIZATION_MANAGER =
            "org.springframework.security.authorization.AuthorizationManager";

    @Bean
    @ConditionalOnMissingBean
    KaptanCluster kaptanCluster(
            KaptanClusterProperties properties,
            ObjectProvider<Plugin> plugins,
            ObjectProvider<ClusterBuilderCustomizer> customizers,
            ObjectProvider<DataSource> databases,
            ObjectProvider<MeterRegistry> meters,
            ApplicationContext beans) {
        var builder = KaptanCluster.builder();
        if (ClassUtils.isPresent(AUTHORIZATION_MANAGER, beans.getClassLoader())) {
            builder.plugins(AuthorizationManagerAdapter.ofBeans(beans))
                    .plugins(List.of(new SecurityEventPublisher(beans)));
        }
        builder.plugins(plugins.orderedStream().toList());
        meters.ifUnique(builder::meterRegistry);
        var ui = properties.swaggerUi() ? new EmbeddedUi() : null;
        try {
            properties.applyTo(builder);
            new StoreSelector(properties, databases).applyTo(builder);
            if (ui != null) {
                ui.applyTo(builder);
            }
            customizers.orderedStream().forEach(customizer -> customizer.customize(builder));
            var cluster = builder.start();
            if (ui != null) {
                ui.logLink(cluster);
            }
            return cluster;
        } catch (IllegalArgumentException invalid) {
            throw new StartupException(String.valueOf(invalid.getMessage()), invalid);
        }
    }

    /** The cluster closes its client. */
    @Bean(destroyMethod = "")
    @ConditionalOnMissingBean
    KubernetesClient kaptanClient(KaptanCluster cluster) {
        return cluster.client();
    }

    @Bean
    @ConditionalOnProperty("kaptan.cluster.kubeconfig")
    KubeconfigFile kaptanKubeconfig(KaptanCluster cluster, KaptanClusterProperties properties) {
        return KubeconfigFile.write(
                Objects.requireNonNull(properties.kubeconfig()).toPath(), cluster);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(BearerTokenAuthenticationToken.class)
    static class SecurityConfiguration {

        @Bean
        ClusterBuilderCustomizer kaptanAuthenticationProviders(
                ObjectProvider<AuthenticationProvider> providers) {
            return builder ->
                    Optional.ofNullable(
                                    AuthenticationProviderAdapter.of(
                                            providers.orderedStream().toList()))
                            .ifPresent(builder::authenticator);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnEnabledHealthIndicator("kaptan")
    static class HealthConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "kaptanHealthIndicator")
        HealthIndicator kaptanHealthIndicator(KaptanCluster cluster) {
            return () -> {
                var unready = cluster.unready();
                var health = unready.isEmpty() ? Health.up() : Health.down();
                cluster.components()
                        .forEach(name ->
                                health.withDetail(
                                        name, unready.contains(name) ? "not ready" : "ready"));
                return health.build();
            };
        }
    }
}
