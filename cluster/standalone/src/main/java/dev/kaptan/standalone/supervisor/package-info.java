/**
 * Starts, finds, pauses and stops the processes of a cluster. The supervisor runs the cluster's JVM
 * as a child process, restarts it after a crash or a failed liveness check, and loads only the JDK
 * and a YAML parser. Commands talk to both through control sockets (ADR 49).
 */
@NullMarked
package dev.kaptan.standalone.supervisor;

import org.jspecify.annotations.NullMarked;
