/**
 * Reads what <a href="https://github.com/cncf-tags/container-device-interface">CDI</a>
 * specifications say of devices, for engines that do not. Runs no hooks.
 */
@NullMarked
package dev.kaptan.agent.cdi;

import org.jspecify.annotations.NullMarked;
