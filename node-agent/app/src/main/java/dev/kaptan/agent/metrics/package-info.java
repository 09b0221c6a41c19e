/** The kubelet's metrics and trace spans, under upstream's names. */
@NullMarked
package dev.kaptan.agent.metrics;

import org.jspecify.annotations.NullMarked;
