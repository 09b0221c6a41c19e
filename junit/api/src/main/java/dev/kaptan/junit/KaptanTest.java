package dev.kaptan.junit;

import dev.kaptan.plugin.Plugin;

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
 * KubernetesClient}, an {@code ApiClient} of the official client, a {@link ClusterConnection}, or
 * the {@link Kaptan} cluster. Fields of these types are set too, if they are null, not final, and
 * have no annotation but {@link ClientName}. When a test fails, its stack trace includes the
 * objects and Events of its namespace and a timeline of all writes.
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
 * <p>While the class runs, fabric8 clients that configure themselves reach its cluster too. While
 * several such classes run in parallel, the requests of those clients fail with 400.
 *
 * <p>The tests fail with an {@link IllegalStateException} if the JVM is older than Java 21, or
 * JUnit older than 5.8.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
@ExtendWith(JunitVersionCheck.class)
@ExtendWith(KaptanExtension.class)
public @interface KaptanTest {

    /**
     * See {@link KaptanOptions#withNodes}.
     *
     * @return the number of simulated nodes
     */
    int nodes() default 1;

    /**
     * See {@link KaptanOptions#withRbac}.
     *
     * @return true to enforce RBAC
     */
    boolean rbac() default true;

    /**
     * See {@link KaptanOptions#withKubernetesVersion}.
     *
     * @return the Kubernetes release, such as {@code 1.34}; empty for the latest
     */
    String kubernetesVersion() default "";

    /**
     * See {@link KaptanOptions#withIpFamily}.
     *
     * @return {@code ipv4}, {@code ipv6} or {@code dual}
     */
    String ipFamily() default "ipv4";

    /**
     * See {@link KaptanOptions#from(java.nio.file.Path)}.
     *
     * @return a file in a directory of the class path, or else its path; empty for a new cluster
     */
    String from() default "";

    /**
     * See {@link KaptanOptions#disable}.
     *
     * @return the components that do not run, such as {@code deployment-controller}
     */
    String[] disable() default {};

    /**
     * See {@link KaptanOptions#withPlugins}. Each cluster gets new instances.
     *
     * @return classes with a constructor that has no parameters
     */
    Class<? extends Plugin>[] plugins() default {};

    /**
     * See {@link KaptanOptions#withClock}.
     *
     * @return the time at which the cluster's clock starts, such as {@code 2030-01-01T00:00:00Z};
     *     empty for the system clock
     */
    String clock() default "";

    /**
     * See {@link KaptanOptions#withContainers}.
     *
     * @return true to run Pods as real containers
     */
    boolean containers() default false;

    /**
     * Gives each test method a new cluster, with the class's {@link Manifests}. It exists from the
     * first {@code @BeforeEach} method to the last {@code @AfterEach} method, so constructors,
     * {@code @BeforeAll} methods and Spring's context cannot use it.
     *
     * @return true for a cluster per method, false for one per class
     */
    boolean perMethod() default false;
}
