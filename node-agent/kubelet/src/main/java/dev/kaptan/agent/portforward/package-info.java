/**
 * The port-forwarding protocols over a single WebSocket or SPDY/3.1 connection. Independent of Pods
 * and HTTP.
 */
@NullMarked
package dev.kaptan.agent.portforward;

import org.jspecify.annotations.NullMarked;
