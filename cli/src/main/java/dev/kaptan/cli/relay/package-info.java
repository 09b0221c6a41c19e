/**
 * Lets a joined machine reach the API at one address of its own, whichever of the cluster's servers
 * die. It forwards bytes and sees nothing of what they say.
 */
@NullMarked
package dev.kaptan.cli.relay;

import org.jspecify.annotations.NullMarked;
