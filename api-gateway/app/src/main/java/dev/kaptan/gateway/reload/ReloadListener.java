package dev.kaptan.gateway.reload;

/** Notified when watched configuration files change. */
@FunctionalInterface
public interface ReloadListener {

    /** A listener that does nothing. */
    ReloadListener NONE = usable -> {};

    /**
     * Called after the files have changed.
     *
     * @param usable whether the new content was applied
     */
    void changed(boolean usable);
}
