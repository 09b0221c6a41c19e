package dev.kaptan.service.http;

import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;

/** Disables Jetty's SNI host check. */
public final class SniHostCheck {

    private SniHostCheck() {}

    /**
     * Makes the server accept requests for any host name. Clients use addresses and names that the
     * certificate does not list, and verify the server themselves. By default Jetty would respond
     * with 400, "Invalid SNI".
     */
    public static void disable(Server server) {
        for (var connector : server.getConnectors()) {
            for (var factory : connector.getConnectionFactories()) {
                if (factory instanceof HttpConfiguration.ConnectionFactory http) {
                    disableCheck(http.getHttpConfiguration());
                }
            }
        }
    }

    private static void disableCheck(HttpConfiguration http) {
        var check = http.getCustomizer(SecureRequestCustomizer.class);
        if (check != null) {
            check.setSniHostCheck(false);
        }
    }
}
