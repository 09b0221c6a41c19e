package dev.kaptan.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Files of the class path that the cluster holds before a test begins.
 *
 * <p>Those of a class are applied once, before its first test: definitions and other objects of the
 * whole cluster. Those of a test method go into the namespace of the test. A mistake fails the test
 * with file and line.
 *
 * <pre>{@code
 * @KaptanTest
 * @Manifests("greetings.example.com-v1.yml")
 * class GreetingOperatorTest {
 *     @Test
 *     @Manifests("hello.yaml")
 *     void greets(KubernetesClient client) {}
 * }
 * }</pre>
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
public @interface Manifests {
    /** From the root of the class path, such as {@code crds/greeting.yaml}. */
    String[] value();
}
