/**
 * Runs the handlers of probes and lifecycle hooks: exec, HTTP GET and TCP socket. Callers interpret
 * the results.
 */
@NullMarked
package dev.kaptan.agent.handler;

import org.jspecify.annotations.NullMarked;
