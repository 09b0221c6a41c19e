package dev.kaptan.junit;

import dev.kaptan.junit.internal.ContainerRule;

import org.jspecify.annotations.Nullable;

/**
 * Selects the containers that a {@link ContainerBehavior} applies to. Instances are immutable.
 *
 * <pre>{@code
 * Containers.withImage("postgres:17")
 * Containers.inPods("app=web").named("proxy")
 * }</pre>
 *
 * <p>Init containers and sidecars are selected only by image or by name.
 */
public final class Containers {

    final ContainerRule.Selector selector;

    private Containers(
            @Nullable String image,
            @Nullable String labels,
            @Nullable String namespace,
            @Nullable String name) {
        selector = new ContainerRule.Selector(image, labels, namespace, name);
    }

    /**
     * Selects the main containers of all Pods.
     *
     * @return the selector
     */
    public static Containers all() {
        return new Containers(null, null, null, null);
    }

    /**
     * Selects containers by image.
     *
     * @param image the image as written in the Pod; without a tag, it matches every tag and digest
     * @return the selector
     */
    public static Containers withImage(String image) {
        return new Containers(image, null, null, null);
    }

    /**
     * Selects the main containers of Pods by label.
     *
     * @param labelSelector as for {@code kubectl -l}, such as {@code app=web,tier!=cache}
     * @return the selector
     */
    public static Containers inPods(String labelSelector) {
        return new Containers(null, labelSelector, null, null);
    }

    /**
     * Restricts the selector to one container name.
     *
     * @param name the container's name in its Pod
     * @return the restricted selector
     */
    public Containers named(String name) {
        return new Containers(selector.image(), selector.labels(), selector.namespace(), name);
    }

    /**
     * Restricts the selector to one namespace.
     *
     * @param namespace the Pods' namespace
     * @return the restricted selector
     */
    public Containers inNamespace(String namespace) {
        return new Containers(selector.image(), selector.labels(), namespace, selector.container());
    }
}
