/**
 * Resolves the environment variables and the command of a container. It never starts containers.
 */
@NullMarked
package dev.kaptan.agent.environment;

import org.jspecify.annotations.NullMarked;
