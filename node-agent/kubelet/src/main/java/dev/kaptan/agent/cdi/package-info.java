/**
 * Applies <a href="https://github.com/cncf-tags/container-device-interface">CDI</a> specifications
 * for engines without native CDI support. Does not run hooks.
 */
@NullMarked
package dev.kaptan.agent.cdi;

import org.jspecify.annotations.NullMarked;
