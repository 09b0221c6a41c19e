package dev.kaptan.api.engine.endpoints.flowcontrol;

/**
 * The API Priority and Fairness classification of a request.
 *
 * @param schemaUid the UID of the matching FlowSchema
 * @param schema its name
 * @param distinguisher separates the flows of one schema: a user, a namespace or empty
 */
public record RequestClassification(
        PriorityLevel level, String schema, String schemaUid, String distinguisher) {}
