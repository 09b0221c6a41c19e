/**
 * Bootstrap tokens, by which a machine and a cluster that do not know each other yet prove who they
 * are. The API server, the controllers and joining machines share it.
 */
@NullMarked
package dev.kaptan.service.bootstrap;

import org.jspecify.annotations.NullMarked;
