/**
 * Assigns each sandbox an address from the node's Pod CIDR, and creates the Docker network for it.
 * It never touches containers.
 */
@NullMarked
package dev.kaptan.runtime.docker.network;

import org.jspecify.annotations.NullMarked;
