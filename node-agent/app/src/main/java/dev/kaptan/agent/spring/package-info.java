/** The Spring Boot configuration of the node agent as a service of its own. */
@NullMarked
package dev.kaptan.agent.spring;

import org.jspecify.annotations.NullMarked;
