/**
 * The channel protocols of exec and attach, over WebSocket ({@code v4.channel.k8s.io}, {@code
 * v5.channel.k8s.io}) and over SPDY/3.1. Independent of Pods and HTTP.
 */
@NullMarked
package dev.kaptan.agent.remotecommand;

import org.jspecify.annotations.NullMarked;
