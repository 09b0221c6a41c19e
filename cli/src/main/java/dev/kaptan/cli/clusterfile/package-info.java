/**
 * Translates the cluster files of Kaptan, kind and k3d into the options of {@code kaptan up} (ADR
 * 137). It writes nothing and starts nothing.
 */
@NullMarked
package dev.kaptan.cli.clusterfile;

import org.jspecify.annotations.NullMarked;
