package dev.kaptan.api.engine.endpoints.flowcontrol;

/**
 * What a request belongs to.
 *
 * @param schemaUid the uid of the FlowSchema that matched
 * @param schema its name
 * @param distinguisher tells the flows of one schema apart: a user, a namespace or nothing
 */
public record RequestClassification(PriorityLevel level, String schema, String schemaUid, String distinguisher) {}
