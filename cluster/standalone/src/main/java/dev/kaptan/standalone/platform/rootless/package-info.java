/**
 * The Linux namespaces, the uplink and the cgroup of a cluster that runs without root (ADR 134). It
 * never decides whether a cluster needs them.
 */
@NullMarked
package dev.kaptan.standalone.platform.rootless;

import org.jspecify.annotations.NullMarked;
