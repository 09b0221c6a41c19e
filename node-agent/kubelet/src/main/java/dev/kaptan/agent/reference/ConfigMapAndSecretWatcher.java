package dev.kaptan.agent.reference;

/** Keeps the ConfigMaps and Secrets that running Pods mount up to date. */
@FunctionalInterface
public interface ConfigMapAndSecretWatcher {
    /** Returns a source that watches every object read through it, until the Pod is released. */
    ConfigMapAndSecretSource watchFor(String podUid);

    /** Ends the watches that only this Pod needs. Idempotent. */
    default void release(String podUid) {}
}
