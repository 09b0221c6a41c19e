/**
 * The protocols by which clients reach ports of a Pod over one connection, a WebSocket or SPDY/3.1.
 * It knows neither Pods nor HTTP.
 */
@NullMarked
package dev.kaptan.agent.portforward;

import org.jspecify.annotations.NullMarked;
