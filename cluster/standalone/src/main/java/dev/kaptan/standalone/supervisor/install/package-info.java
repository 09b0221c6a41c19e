/** Locates the files of this Kaptan installation and builds the command line of a cluster's JVM. */
@NullMarked
package dev.kaptan.standalone.supervisor.install;

import org.jspecify.annotations.NullMarked;
