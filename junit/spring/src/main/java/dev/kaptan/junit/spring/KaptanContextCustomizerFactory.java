package dev.kaptan.junit.spring;

import dev.kaptan.junit.Kaptan;

import io.fabric8.kubernetes.client.KubernetesClient;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

import java.util.List;

/**
 * Registers the test cluster's {@code KubernetesClient} as a primary bean in a Spring test's
 * context. It takes precedence over any client that the application defines.
 */
final class KaptanContextCustomizerFactory implements ContextCustomizerFactory {

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
        var cluster = Kaptan.forTestClass(testClass);
        return cluster == null ? null : new KaptanContextCustomizer(cluster);
    }

    /**
     * Compares by cluster, so that test classes that share a cluster share an application context.
     */
    private record KaptanContextCustomizer(Kaptan cluster) implements ContextCustomizer {

        @Override
        public void customizeContext(
                ConfigurableApplicationContext context, MergedContextConfiguration config) {
            var client =
                    new RootBeanDefinition(KubernetesClient.class, () -> cluster.client("default"));
            client.setPrimary(true);
            ((BeanDefinitionRegistry) context.getBeanFactory())
                    .registerBeanDefinition("kaptanKubernetesClient", client);
            cluster.beforeClose(context::close);
        }
    }
}
