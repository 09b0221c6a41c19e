/** The control sockets through which commands talk to a cluster and its supervisor (ADR 49). */
@NullMarked
package dev.kaptan.standalone.control;

import org.jspecify.annotations.NullMarked;
