package dev.kaptan.service.http;

import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;

/** Disables Jetty's SNI host check. */
public final class SniHostCheck {

    private SniHostCheck() {}

    /**
     * Makes the server accept requests for any host name. By default, Jetty responds with 400
     * "Invalid SNI" to a name that its certificate does not list, but clients legitimately use such
     * names.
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
