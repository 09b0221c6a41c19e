package dev.kaptan.service.http;

import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;

/** The hosts that requests may name. */
public final class SniHostCheck {

    private SniHostCheck() {}

    /**
     * Accepts requests for every host name. Clients use addresses and names that no certificate
     * lists, and verify the server themselves. Jetty would answer 400, "Invalid SNI".
     */
    public static void of(Server server) {
        for (var connector : server.getConnectors()) {
            for (var factory : connector.getConnectionFactories()) {
                if (factory instanceof HttpConfiguration.ConnectionFactory http) {
                    accept(http.getHttpConfiguration());
                }
            }
        }
    }

    private static void accept(HttpConfiguration http) {
        var check = http.getCustomizer(SecureRequestCustomizer.class);
        if (check != null) {
            check.setSniHostCheck(false);
        }
    }
}
