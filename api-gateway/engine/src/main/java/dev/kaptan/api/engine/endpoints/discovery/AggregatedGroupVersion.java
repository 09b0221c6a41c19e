package dev.kaptan.api.engine.endpoints.discovery;

import org.jspecify.annotations.Nullable;

import tools.jackson.databind.node.ObjectNode;

/**
 * The last known state of a group version that an extension API server serves.
 *
 * @param groupPriority groups with a higher value are listed first
 * @param current whether the server was reachable at the last check
 * @param resources its APIResourceList, or null if never received; must not be modified
 * @param openApi its OpenAPI v3 document, or null if never received; must not be modified
 */
public record AggregatedGroupVersion(
        String group,
        String version,
        int groupPriority,
        int versionPriority,
        boolean current,
        @Nullable ObjectNode resources,
        byte @Nullable [] openApi) {}
