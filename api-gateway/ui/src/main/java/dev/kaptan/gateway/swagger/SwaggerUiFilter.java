package dev.kaptan.gateway.swagger;

import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.gateway.assets.StaticSite;
import dev.kaptan.gateway.assets.WebJars;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Serves <a href="https://github.com/swagger-api/swagger-ui">Swagger UI</a> for the server's
 * OpenAPI v3 documents below {@value #PATH}. The UI fetches documents and objects with the token of
 * the web UI's session in the same tab, or one that its user enters. It adds summaries and examples
 * in the browser, so that the served documents stay equal to upstream's.
 */
public final class SwaggerUiFilter implements RequestFilter {

    public static final String PATH = "/swagger-ui";

    /**
     * Allows scripts and requests only from this server, and no inline scripts. Swagger UI needs
     * inline styles and small inline images.
     */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; connect-src 'self';"
                    + " style-src 'self' 'unsafe-inline'; img-src 'self' data:;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String RESOURCE_ROOT = "/dev/kaptan/gateway/swagger/";

    private final StaticSite site =
            new StaticSite(PATH, () -> CONTENT_SECURITY_POLICY, SwaggerUiFilter::resource);

    private static @Nullable String resource(String name) {
        return switch (name) {
            case "" -> RESOURCE_ROOT + "page.html";
            case "page.css", "page.js", "document.js", "examples.js" -> RESOURCE_ROOT + name;
            case "swagger-ui.css", "swagger-ui-bundle.js" -> bundled() + name;

            default -> null;
        };
    }

    private static String bundled() {
        return WebJars.directory("org.webjars", "swagger-ui", "webjars");
    }

    @Override
    public void filter(Exchange exchange, RequestHandler next) throws IOException {
        if (site.contains(exchange)) {
            site.serve(exchange);
        } else {
            next.handle(exchange);
        }
    }
}
