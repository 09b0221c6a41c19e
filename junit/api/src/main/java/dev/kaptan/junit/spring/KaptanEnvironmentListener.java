package dev.kaptan.junit.spring;

import dev.kaptan.junit.Kaptan;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

import java.util.Map;

/**
 * Points Spring Cloud Kubernetes at the test cluster before it reads ConfigMaps and Secrets. No
 * other hook runs that early and has the same type in Spring Boot 3 and 4.
 */
final class KaptanEnvironmentListener
        implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

    private static final String FABRIC8_FLAVOR =
            "org.springframework.cloud.kubernetes.fabric8.Fabric8AutoConfiguration";

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        // Checked first: outside a test, JUnit may be missing from the class path.
        if (!ClassUtils.isPresent(FABRIC8_FLAVOR, event.getSpringApplication().getClassLoader())) {
            return;
        }
        // In a test, the main application class is the test class.
        var test = event.getSpringApplication().getMainApplicationClass();
        var cluster = test == null ? null : Kaptan.forTestClass(test);
        if (cluster != null) {
            var url = cluster.connect(KaptanContextCustomizerFactory.CLIENT_NAME).url();
            event.getEnvironment()
                    .getPropertySources()
                    .addFirst(
                            new MapPropertySource(
                                    "kaptan",
                                    Map.of(
                                            "spring.main.cloud-platform", "kubernetes",
                                            "spring.cloud.kubernetes.client.master-url", url,
                                            "spring.cloud.kubernetes.client.namespace",
                                                    "default")));
        }
    }
}
