/** What bounds others: quotas, limits, disruptions; defaults and rules, it never enforces them. */
@NullMarked
package dev.kaptan.api.model.builtin.policy;

import org.jspecify.annotations.NullMarked;
