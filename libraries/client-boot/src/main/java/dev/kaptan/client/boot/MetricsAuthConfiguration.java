package dev.kaptan.client.boot;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Requires authentication and authorization on a component's HTTP port, because any process on the
 * host can reach it.
 */
@Configuration(proxyBeanMethods = false)
public class MetricsAuthConfiguration {

    @Bean
    FilterRegistrationBean<DelegatedAuthFilter> reviewFilter(KubernetesClient client) {
        return new FilterRegistrationBean<>(new DelegatedAuthFilter(client));
    }
}
