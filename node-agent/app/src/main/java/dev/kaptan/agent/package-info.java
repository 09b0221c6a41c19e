/**
 * The node agent: starts the kubelet of one node. It only wires its subpackages together and
 * contains no Pod logic.
 */
@NullMarked
package dev.kaptan.agent;

import org.jspecify.annotations.NullMarked;
