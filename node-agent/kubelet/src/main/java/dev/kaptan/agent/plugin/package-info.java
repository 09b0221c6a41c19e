/**
 * Discovers kubelet plugins through their registration sockets and passes them to the handler for
 * their type. Contains no CSI or DRA logic.
 */
@NullMarked
package dev.kaptan.agent.plugin;

import org.jspecify.annotations.NullMarked;
