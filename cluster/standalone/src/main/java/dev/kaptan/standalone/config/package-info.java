/** The options of a cluster and the service properties that follow from them. */
@NullMarked
package dev.kaptan.standalone.config;

import org.jspecify.annotations.NullMarked;
