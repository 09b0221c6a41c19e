package dev.kaptan.junit.spring;

import dev.kaptan.junit.Kaptan;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.util.ClassUtils;

import java.util.List;

/**
 * Registers a client of the test cluster as a primary bean in a Spring test's context, for each
 * client library on the class path. It takes precedence over any client that the application
 * defines.
 */
final class KaptanContextCustomizerFactory implements ContextCustomizerFactory {

    static final String CLIENT_NAME = "application";

    private static final List<String> CLIENT_TYPES =
            List.of(
                    "io.fabric8.kubernetes.client.KubernetesClient",
                    "io.kubernetes.client.openapi.ApiClient");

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
            var loader = context.getClassLoader();
            for (var name : CLIENT_TYPES) {
                if (ClassUtils.isPresent(name, loader)) {
                    register(
                            ClassUtils.resolveClassName(name, loader),
                            (BeanDefinitionRegistry) context.getBeanFactory());
                }
            }
            cluster.beforeClose(context::close);
        }

        private <T> void register(Class<T> type, BeanDefinitionRegistry beans) {
            var client =
                    new RootBeanDefinition(
                            type,
                            () -> cluster.connect(CLIENT_NAME).inNamespace("default").client(type));
            client.setPrimary(true);
            beans.registerBeanDefinition("kaptan" + type.getSimpleName(), client);
        }
    }
}
