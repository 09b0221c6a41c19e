package dev.kaptan.gateway.audit;

import tools.jackson.databind.node.ObjectNode;

/** Receives audit events. A failure to store one never fails the request. */
@FunctionalInterface
interface AuditSink {
    void write(ObjectNode event);
}
