package dev.kaptan.api.engine.endpoints.discovery;

import dev.kaptan.api.engine.endpoints.output.AcceptClause;

/** The media type of aggregated discovery (KEP-3352). */
final class AggregatedDiscoveryFormat {

    static final String VERSION = "v2";
    static final String CONTENT_TYPE =
            "application/json;g=apidiscovery.k8s.io;v=" + VERSION + ";as=APIGroupDiscoveryList";

    private AggregatedDiscoveryFormat() {}

    /** Returns whether the Accept header prefers it to legacy discovery. */
    static boolean isAccepted(String accept) {
        for (AcceptClause clause : AcceptClause.byPreference(accept)) {
            if (!clause.type().equals("application/json")) {
                continue;
            }
            if (!"APIGroupDiscoveryList".equals(clause.parameters().get("as"))) {
                return false;
            }
            if (VERSION.equals(clause.parameters().get("v"))) {
                return true;
            }
        }
        return false;
    }
}
