/**
 * Runs the cluster's JVM as a child process and restarts it after a crash or a failed liveness
 * check. The supervisor process loads only the JDK and a YAML parser.
 */
@NullMarked
package dev.kaptan.standalone.supervisor;

import org.jspecify.annotations.NullMarked;
