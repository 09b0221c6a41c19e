/**
 * The Spring Boot layer of the node agent: configuration, bean wiring and the kubelet's HTTPS API.
 * It contains no Pod logic.
 */
@NullMarked
package dev.kaptan.agent.boot;

import org.jspecify.annotations.NullMarked;
