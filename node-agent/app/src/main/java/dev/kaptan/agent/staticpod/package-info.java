/**
 * Static Pods: read from files of the node, and shown in the API by mirrors. It never starts or
 * ends a container.
 */
@NullMarked
package dev.kaptan.agent.staticpod;

import org.jspecify.annotations.NullMarked;
