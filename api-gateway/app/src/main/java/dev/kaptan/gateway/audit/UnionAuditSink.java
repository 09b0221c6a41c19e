package dev.kaptan.gateway.audit;

import dev.kaptan.api.model.json.Json;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;

/** Hands each event to all backends. */
record UnionAuditSink(List<AuditBackend> backends, AuditMetrics metrics)
        implements AuditSink, AutoCloseable {

    UnionAuditSink {
        backends = List.copyOf(backends);
    }

    @Override
    public void write(ObjectNode event) {
        byte[] json = Json.bytes(event);
        metrics.written();
        backends.forEach(each -> each.write(json));
    }

    @Override
    public void close() {
        backends.forEach(AuditBackend::close);
    }
}
