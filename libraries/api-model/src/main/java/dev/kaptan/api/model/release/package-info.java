/** The Kubernetes releases that can be served, and how their kinds and fields differ. */
@NullMarked
package dev.kaptan.api.model.release;

import org.jspecify.annotations.NullMarked;
