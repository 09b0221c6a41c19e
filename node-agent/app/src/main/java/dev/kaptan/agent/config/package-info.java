/** Configuration properties of the node agent. */
@NullMarked
package dev.kaptan.agent.config;

import org.jspecify.annotations.NullMarked;
