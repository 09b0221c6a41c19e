/**
 * Connects a Spring Boot test's application to the cluster of its test class. Tests do not call
 * this package: Spring loads it through {@code META-INF/spring.factories}.
 *
 * <pre>
 * &#64;KaptanTest
 * &#64;SpringBootTest
 * class GreeterTest {
 *     &#64;Autowired KubernetesClient client; // connected to the test cluster
 * }
 * </pre>
 */
@NullMarked
package dev.kaptan.junit.spring;

import org.jspecify.annotations.NullMarked;
