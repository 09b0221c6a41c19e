/**
 * Performs the runs that the judge asks for: starts a cluster and the operator, takes the steps,
 * and waits until the cluster has settled.
 */
@NullMarked
package dev.kaptan.exploration.run;

import org.jspecify.annotations.NullMarked;
