/** FlowSchemas and priority levels (KEP-1040): their rules; it never queues a request. */
@NullMarked
package dev.kaptan.api.model.builtin.flow;

import org.jspecify.annotations.NullMarked;
