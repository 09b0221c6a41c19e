package dev.kaptan.gateway.swagger;

import dev.kaptan.gateway.assets.StaticSite;
import dev.kaptan.gateway.assets.WebJars;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;

/**
 * Answers below {@value #PATH} with <a href="https://github.com/swagger-api/swagger-ui">Swagger
 * UI</a> over the server's OpenAPI v3 documents. The page asks for documents and objects with the
 * token that its user gives it.
 */
public final class SwaggerUiFilter implements Filter {

    public static final String PATH = "/swagger-ui";

    /**
     * Scripts and requests of this server alone, and none within the page. Swagger UI writes styles
     * and small images into the page.
     */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; connect-src 'self';"
                    + " style-src 'self' 'unsafe-inline'; img-src 'self' data:;"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    private static final String OURS = "/dev/kaptan/gateway/swagger/";

    private final StaticSite page =
            new StaticSite(PATH, CONTENT_SECURITY_POLICY, SwaggerUiFilter::resource);

    private static @Nullable String resource(String name) {
        return switch (name) {
            case "" -> OURS + "page.html";
            case "page.css", "page.js" -> OURS + name;
            case "swagger-ui.css", "swagger-ui-bundle.js" -> bundled() + name;
            case "favicon.png" -> bundled() + "favicon-32x32.png";
            default -> null;
        };
    }

    private static String bundled() {
        return WebJars.folder("org.webjars", "swagger-ui", "webjars");
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException {
        page.serve((HttpServletRequest) request, (HttpServletResponse) response);
    }
}
