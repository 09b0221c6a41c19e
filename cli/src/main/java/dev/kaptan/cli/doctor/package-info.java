/** Checks whether this host can run a cluster. It changes nothing and contacts no other host. */
@NullMarked
package dev.kaptan.cli.doctor;

import org.jspecify.annotations.NullMarked;
