package dev.kaptan.gateway.audit;

import java.util.Arrays;

/** Writes one audit event per line to standard output, as upstream does for the path {@code -}. */
final class StandardOutputBackend implements AuditBackend {

    @Override
    public void write(byte[] event) {
        // One call, so that no log message ends up inside the line.
        byte[] line = Arrays.copyOf(event, event.length + 1);
        line[event.length] = '\n';
        System.out.writeBytes(line);
    }

    @Override
    public void close() {
        System.out.flush();
    }
}
