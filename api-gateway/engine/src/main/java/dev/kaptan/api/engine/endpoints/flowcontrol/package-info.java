/**
 * Reads FlowSchemas and PriorityLevelConfigurations and tells which of them a request belongs to;
 * it never delays or refuses one.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.flowcontrol;

import org.jspecify.annotations.NullMarked;
