/** Reads configuration files in upstream's formats, strictly. */
@NullMarked
package dev.kaptan.gateway.config;

import org.jspecify.annotations.NullMarked;
