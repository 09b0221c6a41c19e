package dev.kaptan.gateway.audit;

/**
 * A destination for audit events. A failure loses events but never fails requests. All methods are
 * thread-safe.
 */
interface AuditBackend extends AutoCloseable {

    /**
     * Writes one event.
     *
     * @param event the event as single-line JSON
     */
    void write(byte[] event);

    /** Flushes pending events, which takes at most a few seconds. */
    @Override
    void close();
}
