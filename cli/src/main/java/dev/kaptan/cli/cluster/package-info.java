/** Runs the five services in one JVM. It configures them through their properties only. */
@NullMarked
package dev.kaptan.cli.cluster;

import org.jspecify.annotations.NullMarked;
