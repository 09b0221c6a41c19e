/**
 * Exposes the client, informers, events, health and metrics as Spring beans. Contains only wiring.
 */
@NullMarked
package dev.kaptan.client.boot;

import org.jspecify.annotations.NullMarked;
