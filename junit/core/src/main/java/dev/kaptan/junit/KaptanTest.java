package dev.kaptan.junit;

import org.junit.jupiter.api.extension.ExtendWith;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a test class against its own Kubernetes cluster in the same JVM. The cluster starts before
 * the first test and closes after the last, and nested classes share it.
 *
 * <p>Each test gets its own namespace. Methods can declare these parameters: a fabric8 {@code
 * KubernetesClient} for the test's namespace, an {@code ApiClient} of the official Java client, or
 * the {@link Kaptan} cluster. Both clients have administrator permissions. When a test fails, its
 * stack trace includes the objects and Events of its namespace.
 *
 * <pre>
 * &#64;KaptanTest
 * class WebTest {
 *     &#64;Test
 *     &#64;Manifests("web.yaml")
 *     void runsThreePods(KubernetesClient client) {
 *         var web = client.apps().deployments().withName("web");
 *         web.waitUntilReady(1, TimeUnit.MINUTES);
 *     }
 * }
 * </pre>
 *
 * <p>The tests fail with an {@link IllegalStateException} if the JVM is older than Java 21 or the
 * fabric8 client is older than version 8.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(KaptanExtension.class)
public @interface KaptanTest {
    /**
     * The number of simulated nodes, named {@code node-1} and so on. With 0, Pods stay pending. A
     * value outside 0 to 1000 fails the tests with an {@link IllegalArgumentException}.
     *
     * @return the number of nodes
     */
    int nodes() default 1;

    /**
     * Whether RBAC is enforced. If false, every user is an administrator.
     *
     * @return true to enforce RBAC
     */
    boolean rbac() default true;
}
