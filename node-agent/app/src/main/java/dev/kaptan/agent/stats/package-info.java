/**
 * Knows how full the volumes of claims are. Measures in the background, each volume by itself, and
 * never waits for a driver or a server.
 */
@NullMarked
package dev.kaptan.agent.stats;

import org.jspecify.annotations.NullMarked;
