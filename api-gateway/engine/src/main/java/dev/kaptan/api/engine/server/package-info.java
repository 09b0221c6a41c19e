/**
 * Serves requests through one handler chain, whatever their transport. This package opens no port.
 */
@NullMarked
package dev.kaptan.api.engine.server;

import org.jspecify.annotations.NullMarked;
