package dev.kaptan.api.engine.extension.aggregation;

import java.util.Map;

/**
 * The configuration of the aggregation layer.
 *
 * @param authentication the data of the {@code extension-apiserver-authentication} ConfigMap, which
 *     extension servers need to trust the user identities that this server forwards; empty if
 *     unavailable
 */
public record AggregationConfig(ExtensionServerInvoker caller, Map<String, String> authentication) {

    /** A configuration in which no extension server is reachable. */
    public static final AggregationConfig NONE =
            new AggregationConfig(ExtensionServerInvoker.NONE, Map.of());

    public AggregationConfig {
        authentication = Map.copyOf(authentication);
    }
}
