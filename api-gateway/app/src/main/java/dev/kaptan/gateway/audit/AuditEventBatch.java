package dev.kaptan.gateway.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * A batch of audit events.
 *
 * @param json an {@code audit.k8s.io/v1 EventList}
 * @param events the number of events
 * @param bytes the space that the events occupy in the buffer
 */
record AuditEventBatch(byte[] json, int events, long bytes) {

    private static final byte[] BEGIN =
            "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\",\"metadata\":{},\"items\":["
                    .getBytes(UTF_8);
    private static final byte[] END = "]}".getBytes(UTF_8);

    static AuditEventBatch of(List<byte[]> events) {
        int bytes = events.stream().mapToInt(event -> event.length).sum();
        int commas = Math.max(0, events.size() - 1);
        var json = ByteBuffer.allocate(BEGIN.length + bytes + commas + END.length).put(BEGIN);
        for (int i = 0; i < events.size(); i++) {
            if (i > 0) {
                json.put((byte) ',');
            }
            json.put(events.get(i));
        }
        return new AuditEventBatch(json.put(END).array(), events.size(), bytes);
    }
}
