/**
 * Scheduler plugins, after upstream's <a
 * href="https://kubernetes.io/docs/concepts/scheduling-eviction/scheduling-framework/">scheduling
 * framework</a>. A Pod passes filter, score, reserve and permit in the scheduling cycle, and then
 * pre-bind and bind in its binding cycle. Needs {@code io.fabric8:kubernetes-client-api}.
 */
@NullMarked
package dev.kaptan.plugin.scheduler;

import org.jspecify.annotations.NullMarked;
