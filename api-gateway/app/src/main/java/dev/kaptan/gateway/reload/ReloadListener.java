package dev.kaptan.gateway.reload;

/** Hears of files that changed. */
@FunctionalInterface
public interface ReloadListener {

    /** For those who need not know. */
    ReloadListener NONE = usable -> {};

    /**
     * @param usable whether what they say now is in force
     */
    void changed(boolean usable);
}
