/**
 * The way of every request of a test cluster: identifies its client, lets interceptors change it,
 * and records it.
 */
@NullMarked
package dev.kaptan.observation.gateway;

import org.jspecify.annotations.NullMarked;
