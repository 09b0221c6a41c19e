package dev.kaptan.gateway.audit;

import tools.jackson.databind.node.ObjectNode;

/** Takes events; a failure to keep one never fails the request. */
@FunctionalInterface
interface AuditSink {
    void write(ObjectNode event);
}
