package dev.kaptan.api.engine.extension.aggregation;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * What is known of a version of a group that a Service answers.
 *
 * @param groupPriority a group with a higher one is shown first
 * @param current whether the server could be reached when it was last looked at
 * @param resources its APIResourceList, null where it never gave one; not to be changed
 * @param openApi its OpenAPI v3 document, null where it never gave one; not to be changed
 */
public record AggregatedGroupVersion(
        String group,
        String version,
        int groupPriority,
        int versionPriority,
        boolean current,
        @Nullable ObjectNode resources,
        byte @Nullable [] openApi) {}
