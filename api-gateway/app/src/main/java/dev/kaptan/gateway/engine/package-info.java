/**
 * Starts the API engine as soon as the store is reachable. This package does not serve API requests
 * itself.
 */
@NullMarked
package dev.kaptan.gateway.engine;

import org.jspecify.annotations.NullMarked;
