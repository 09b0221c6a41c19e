package dev.kaptan.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Applies YAML or JSON manifests to the cluster of a {@link KaptanTest}.
 *
 * <p>On a class, they are applied once before its first test, which suits CRDs and other
 * cluster-scoped objects; objects without a namespace go to {@code default}. On a test method, they
 * are applied to that test's namespace. A missing or invalid manifest fails the test with a message
 * that names the file and line.
 *
 * <pre>
 * &#64;KaptanTest
 * &#64;Manifests({Manifests.GENERATED_CRDS, "src/main/kubernetes/rbac"})
 * class GreetingOperatorTest {
 *     &#64;Test
 *     &#64;Manifests("hello.yaml")
 *     void greets(KubernetesClient client) {}
 * }
 * </pre>
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Documented
public @interface Manifests {

    /** The location of the CRDs that fabric8's CRD generator or Quarkus wrote during the build. */
    String GENERATED_CRDS = "<generated CRDs>";

    /**
     * The locations to apply, in order. Each is a file or a folder, on the class path, which
     * includes jars, or else relative to the working directory. Within a location, CRDs and
     * Namespaces come first. Subfolders are not read.
     *
     * @return paths such as {@code crds/greeting.yaml}, or {@link #GENERATED_CRDS}
     */
    String[] value() default {};

    /**
     * Custom resource classes of fabric8, for libraries that contain no CRDs. Each kind gets a CRD
     * without a schema or subresources before the locations are applied. So the server stores any
     * field, and a test can create an object with its status, in place of the operator that owns
     * it.
     *
     * @return classes with {@code @Group} and {@code @Version}
     */
    Class<?>[] crdsOf() default {};
}
