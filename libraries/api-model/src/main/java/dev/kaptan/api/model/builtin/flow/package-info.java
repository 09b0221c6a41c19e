/**
 * Validation of FlowSchemas and PriorityLevelConfigurations (KEP-1040). This package does not queue
 * requests.
 */
@NullMarked
package dev.kaptan.api.model.builtin.flow;

import org.jspecify.annotations.NullMarked;
