/**
 * Measures what a node's agent does for the network of Pods: rules of Services and names. Works in
 * network namespaces and on loopback; never touches the rules of the machine.
 */
@NullMarked
package dev.kaptan.benchmarks.network;

import org.jspecify.annotations.NullMarked;
