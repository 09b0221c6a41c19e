/**
 * Shares the seats of the server among priority levels, and each level's seats among its flows. It
 * knows neither HTTP nor how requests are assigned to flows.
 */
@NullMarked
package dev.kaptan.gateway.flowcontrol.queueset;

import org.jspecify.annotations.NullMarked;
