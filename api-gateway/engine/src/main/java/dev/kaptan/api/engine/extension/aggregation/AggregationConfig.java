package dev.kaptan.api.engine.extension.aggregation;

import java.util.Map;

/**
 * What the server needs to have others behind it.
 *
 * @param authentication what extension servers have to know to trust this one's word on who a user
 *     is: the data of the ConfigMap {@code extension-apiserver-authentication}; empty where they
 *     cannot
 */
public record AggregationConfig(ExtensionServerInvoker caller, Map<String, String> authentication) {

    /** No extension server can be reached. */
    public static final AggregationConfig NONE =
            new AggregationConfig(ExtensionServerInvoker.NONE, Map.of());

    public AggregationConfig {
        authentication = Map.copyOf(authentication);
    }
}
