package dev.kaptan.gateway.audit;

/** Keeps events somewhere; a failure costs events and no requests. All methods are thread-safe. */
interface AuditBackend extends AutoCloseable {

    /**
     * @param event as JSON in one line
     */
    void write(byte[] event);

    /** Keeps what still waits, which takes some seconds at most. */
    @Override
    void close();
}
