package dev.kaptan.client.cache;

/** Keeps one informer up to date until it is stopped, which may be after {@link #run} has ended. */
interface InformerFeed extends Runnable {

    /** Returns whether changes are being delivered, or the last attempt has failed. */
    boolean isPastListing();

    /** Lists again at once if the resource was not served, or is not at the next attempt. */
    void retryUnserved();

    /** Ends the updates. The caller must then interrupt the thread of {@link #run}. */
    void stop();
}
