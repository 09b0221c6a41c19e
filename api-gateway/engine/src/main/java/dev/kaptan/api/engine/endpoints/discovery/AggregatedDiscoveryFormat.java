package dev.kaptan.api.engine.endpoints.discovery;

import org.jspecify.annotations.Nullable;

/**
 * The media type of aggregated discovery (KEP-3352).
 *
 * @param version the {@code apidiscovery.k8s.io} version
 */
record AggregatedDiscoveryFormat(String version) {

    /** Returns the format that the Accept header prefers, or null for legacy discovery. */
    static @Nullable AggregatedDiscoveryFormat accepted(String accept) {
        for (String clause : accept.split(",")) {
            String type = clause.replace(" ", "");
            if (!type.startsWith("application/json")) {
                continue;
            }
            if (!type.contains("as=APIGroupDiscoveryList")) {
                return null;
            }
            if (type.contains("v=v2beta1")) {
                return new AggregatedDiscoveryFormat("v2beta1");
            }
            if (type.contains("v=v2")) {
                return new AggregatedDiscoveryFormat("v2");
            }
        }
        return null;
    }

    String contentType() {
        return "application/json;g=apidiscovery.k8s.io;v=" + version + ";as=APIGroupDiscoveryList";
    }
}
