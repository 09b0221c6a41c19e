package dev.kaptan.api.engine.flow;

/**
 * What a request belongs to.
 *
 * @param schemaUid the uid of the FlowSchema that matched
 * @param schema its name
 * @param distinguisher tells the flows of one schema apart: a user, a namespace or nothing
 */
public record Flow(PriorityLevel level, String schema, String schemaUid, String distinguisher) {}
