/**
 * Classifies requests by FlowSchema and PriorityLevelConfiguration. Queuing and rejection happen
 * elsewhere.
 */
@NullMarked
package dev.kaptan.api.engine.endpoints.flowcontrol;

import org.jspecify.annotations.NullMarked;
