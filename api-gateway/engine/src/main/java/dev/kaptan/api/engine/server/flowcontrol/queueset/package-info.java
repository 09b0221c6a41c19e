/**
 * Fair queuing for API Priority and Fairness: divides the server's seats among priority levels, and
 * each level's seats among its flows. This package is independent of HTTP and of request
 * classification.
 */
@NullMarked
package dev.kaptan.api.engine.server.flowcontrol.queueset;

import org.jspecify.annotations.NullMarked;
