/** HorizontalPodAutoscalers in both versions: defaults, rules and conversion; it never scales. */
@NullMarked
package dev.kaptan.api.model.builtin.autoscaling;

import org.jspecify.annotations.NullMarked;
