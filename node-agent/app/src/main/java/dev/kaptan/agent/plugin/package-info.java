/**
 * Discovers kubelet plugins through their registration sockets and passes them to the handler for
 * their type. Independent of what the plugins do.
 */
@NullMarked
package dev.kaptan.agent.plugin;

import org.jspecify.annotations.NullMarked;
