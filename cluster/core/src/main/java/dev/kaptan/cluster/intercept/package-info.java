/** Observes and changes the requests of a cluster's clients, for example to inject faults. */
@NullMarked
package dev.kaptan.cluster.intercept;

import org.jspecify.annotations.NullMarked;
