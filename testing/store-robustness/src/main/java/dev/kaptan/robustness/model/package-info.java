/**
 * A reference model of etcd: a pure function from state and request to the next state and the
 * response. It follows etcd's documented API guarantees.
 */
@NullMarked
package dev.kaptan.robustness.model;

import org.jspecify.annotations.NullMarked;
