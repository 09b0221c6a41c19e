/** Strict parsing of configuration files in upstream's formats. */
@NullMarked
package dev.kaptan.gateway.config;

import org.jspecify.annotations.NullMarked;
