/** Configuration properties of the node agent. */
@NullMarked
package dev.kaptan.agent.boot.config;

import org.jspecify.annotations.NullMarked;
