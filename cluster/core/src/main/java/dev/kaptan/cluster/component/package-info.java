/**
 * The parts of a cluster and their lifecycle. It never decides where state is stored or how Pods
 * run.
 */
@NullMarked
package dev.kaptan.cluster.component;

import org.jspecify.annotations.NullMarked;
