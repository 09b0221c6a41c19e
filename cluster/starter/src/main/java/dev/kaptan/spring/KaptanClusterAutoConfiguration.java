package dev.kaptan.spring;

import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.server.AccessControl;
import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.cluster.KaptanCluster;
import dev.kaptan.cluster.component.StartupException;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.authentication.TokenAuthenticator;
import dev.kaptan.plugin.spring.AuthenticationProviderAdapter;
import dev.kaptan.plugin.spring.AuthorizationManagerAdapter;
import dev.kaptan.plugin.spring.SecurityEventPublisher;
import dev.kaptan.plugin.spring.SpringSecurityAuthorizer;
import dev.kaptan.service.boot.UnknownPropertyCheck;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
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
import org.springframework.util.ClassUtils;

import java.util.List;
import java.util.Objects;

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

    private static final String BEARER_TOKEN =
            "org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken";

    @Bean
    @ConditionalOnMissingBean
    KaptanCluster kaptanCluster(
            KaptanClusterProperties properties,
            ObjectProvider<Plugin> plugins,
            ObjectProvider<ClusterBuilderCustomizer> customizers,
            ObjectProvider<DataSource> databases,
            ObjectProvider<MeterRegistry> meters,
            ApplicationContext beans) {
        var builder =
                KaptanCluster.builder()
                        .plugins(AuthorizationManagerAdapter.ofBeans(beans))
                        .plugins(new SecurityEventPublisher(beans))
                        .plugins(plugins.orderedStream().toList());
        meters.ifUnique(builder::meterRegistry);
        var ui = properties.swaggerUi() ? new EmbeddedUi() : null;
        try {
            properties.applyTo(builder);
            new StoreSelector(properties, databases).applyTo(builder);
            var managers = AuthorizerFactory.nodeRbac(SpringSecurityAuthorizer::new);
            builder.accessControl(
                    ui == null
                            ? new AccessControl(RequestFilter.NONE, List.of(), managers)
                            : ui.accessControl(managers));
            if (!properties.authenticationProviders().isEmpty()) {
                builder.authenticator(providers(properties.authenticationProviders(), beans));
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

    private static TokenAuthenticator providers(List<String> names, ApplicationContext beans) {
        var all = beans.getBeansOfType(AuthenticationProvider.class);
        for (var name : names) {
            if (!ClassUtils.isPresent(BEARER_TOKEN, beans.getClassLoader())
                    || !all.containsKey(name)
                    || AuthenticationProviderAdapter.of(List.of(all.get(name))) == null) {
                throw new IllegalArgumentException(
                        "kaptan.cluster.authentication-providers: '%s' is no AuthenticationProvider bean that supports %s"
                                .formatted(name, BEARER_TOKEN));
            }
        }
        return Objects.requireNonNull(
                AuthenticationProviderAdapter.of(names.stream().map(all::get).toList()));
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
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnEnabledHealthIndicator("kaptan")
    static class HealthConfiguration {

        @Bean
        @ConditionalOnMissingBean(name = "kaptanHealthIndicator")
        HealthIndicator kaptanHealthIndicator(KaptanCluster cluster) {
            return () -> {
                var unready = cluster.unready();
                boolean stores = storeResponds(cluster);
                var health = unready.isEmpty() && stores ? Health.up() : Health.down();
                health.withDetail("store", stores ? "ready" : "not ready");
                cluster.components()
                        .forEach(name ->
                                health.withDetail(
                                        name, unready.contains(name) ? "not ready" : "ready"));
                return health.build();
            };
        }

        private static boolean storeResponds(KaptanCluster cluster) {
            try {
                return cluster.client().raw("/readyz/etcd") != null;
            } catch (KubernetesClientException e) {
                return false;
            }
        }
    }
}
