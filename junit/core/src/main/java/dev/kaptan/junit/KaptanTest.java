package dev.kaptan.junit;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a test class a Kubernetes cluster of its own, in the same JVM.
 *
 * <p>Every test has a namespace of its own. Methods take what they need as parameters: a {@code
 * KubernetesClient} of fabric8 or an {@code ApiClient} of the official library, both the
 * administrator's, or the {@link Kaptan} itself. When a test fails, its error shows the objects and
 * events of its namespace.
 *
 * <pre>{@code
 * @KaptanTest
 * class WebTest {
 *     @Test
 *     void runs(KubernetesClient client) {
 *         client.resource(deployment).create();
 *         client.resource(deployment).waitUntilReady(1, TimeUnit.MINUTES);
 *     }
 * }
 * }</pre>
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(KaptanExtension.class)
public @interface KaptanTest {
    /** How many simulated nodes there are; 0 leaves Pods pending. */
    int nodes() default 1;

    /** Whether roles decide what users may do; without, every user is an administrator. */
    boolean rbac() default true;
}
