package dev.kaptan.client.cache;

/** Keeps one informer up to date until it is stopped. */
interface InformerFeed extends Runnable {

    /** Returns whether changes are being delivered, or the last attempt has failed. */
    boolean isPastListing();

    /** Lists again at once if the resource was not served, or is not at the next attempt. */
    void retryUnserved();

    /** Ends {@link #run}. The caller must then interrupt its thread. */
    void stop();
}
