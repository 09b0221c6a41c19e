/**
 * The agent's calls to the API server, authenticated as the node. Callers decide what is written.
 */
@NullMarked
package dev.kaptan.agent.api;

import org.jspecify.annotations.NullMarked;
