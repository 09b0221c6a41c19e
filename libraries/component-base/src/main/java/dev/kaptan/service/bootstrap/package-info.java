/**
 * Bootstrap tokens, with which a joining node and a cluster authenticate each other. Shared by the
 * API server, the controllers and joining nodes.
 */
@NullMarked
package dev.kaptan.service.bootstrap;

import org.jspecify.annotations.NullMarked;
