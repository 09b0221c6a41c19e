package dev.kaptan.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Names an injected client or {@link ClusterConnection}, so that faults, the timeline and {@link
 * Kaptan#requiredRbac} can tell it from the test's own client.
 *
 * <pre>
 * &#64;Test
 * void retries(KubernetesClient client, &#64;ClientName("operator") KubernetesClient forOperator) {}
 * </pre>
 */
@Target({ElementType.PARAMETER, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ClientName {

    /**
     * The client's name.
     *
     * @return letters, digits, dots and dashes
     */
    String value();
}
