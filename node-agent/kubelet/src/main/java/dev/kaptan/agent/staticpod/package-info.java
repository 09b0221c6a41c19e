/**
 * Static Pods: read from files on the node and represented in the API by mirror Pods. It never
 * starts or stops containers.
 */
@NullMarked
package dev.kaptan.agent.staticpod;

import org.jspecify.annotations.NullMarked;
