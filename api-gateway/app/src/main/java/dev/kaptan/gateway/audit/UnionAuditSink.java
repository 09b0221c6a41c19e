package dev.kaptan.gateway.audit;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Sends each audit event to all backends. */
record UnionAuditSink(List<AuditBackend> backends, AuditMetrics metrics)
        implements AuditSink, AutoCloseable {

    UnionAuditSink {
        backends = List.copyOf(backends);
    }

    @Override
    public void write(ObjectNode event) {
        byte[] json = Json.bytes(event);
        metrics.recordEvent();
        backends.forEach(each -> each.write(json));
    }

    @Override
    public void close() {
        backends.forEach(AuditBackend::close);
    }
}
