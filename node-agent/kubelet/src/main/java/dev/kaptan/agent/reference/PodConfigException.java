package dev.kaptan.agent.reference;

/**
 * Thrown when a Pod references something that is missing or invalid. The message is shown to the
 * Pod's owner.
 */
public final class PodConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private PodConfigException(String message) {
        super(message);
    }

    public static PodConfigException of(String message) {
        return new PodConfigException(message);
    }

    /** The cause is not shown to the Pod's owner, because it may name paths of the host. */
    public static PodConfigException of(String message, Throwable cause) {
        var failure = new PodConfigException(message);
        failure.initCause(cause);
        return failure;
    }

    public static PodConfigException notFound(String resource, String name) {
        return new PodConfigException("%s \"%s\" not found".formatted(resource, name));
    }

    public static PodConfigException noKey(String key, String kind, String namespace, String name) {
        return new PodConfigException(
                "couldn't find key %s in %s %s/%s".formatted(key, kind, namespace, name));
    }
}
