package dev.kaptan.gateway.login;

import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.exchange.DocumentResponseWriter;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.http.JettyExchange;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.oidc.OidcProvider;
import dev.kaptan.service.NativeImage;

import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.security.PrivateKey;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Serves the public endpoints of single sign-on, which the UIs' {@code token.js} calls. GET {@code
 * /ui/oauth2/provider} returns {@code {"issuer": URL, "name": NAME}}, or {@code {}} if there is no
 * single sign-on. The others are those of {@link LoginServlet}, which is loaded with the first of
 * their requests.
 */
public final class LoginFilter implements RequestFilter {

    static final String PATH = "/ui/oauth2";

    private final LoginProperties properties;
    private final Supplier<List<OidcProvider>> trusted;
    private final PrivateKey sharedKey;
    private final Clock clock;
    private Request.@Nullable Handler servlet;

    /**
     * @param trusted the providers whose tokens the API accepts, which may change
     * @param sharedKey a key that all replicas of the gateway have, and nobody else
     */
    public LoginFilter(
            LoginProperties properties,
            Supplier<List<OidcProvider>> trusted,
            PrivateKey sharedKey,
            Clock clock) {
        this.properties = properties;
        this.trusted = trusted;
        this.sharedKey = sharedKey;
        this.clock = clock;
    }

    @Override
    public void filter(Exchange exchange, RequestHandler next) throws IOException {
        if (exchange.isPlaintext() || !exchange.rawPath().startsWith(PATH + "/")) {
            next.handle(exchange);
        } else if (exchange.rawPath().equals(PATH + "/provider")) {
            var issuer = issuer();
            var body =
                    Json.bytes(
                            issuer == null
                                    ? Json.object()
                                    : Json.object()
                                            .put("issuer", issuer)
                                            .put("name", properties.providerName()));
            DocumentResponseWriter.write(
                    new ApiResponse.Document(
                            200,
                            "application/json",
                            ApiResponse.Content.of(body),
                            List.of(),
                            Map.of()),
                    exchange);
        } else if (!exchange.method().equals("POST")) {
            throw ApiException.methodNotAllowed();
        } else {
            provider(); // loads nothing if there is none
            JettyExchange.delegate(
                    exchange,
                    (request, response, done) -> servlet(request).handle(request, response, done));
        }
    }

    private synchronized Request.Handler servlet(Request request) {
        if (NativeImage.ACTIVE) {
            throw ApiException.notImplemented(
                    "The native executable has no single sign-on: run the cluster with the Java"
                            + " archive, or enter the token that kaptan login prints.");
        }
        if (servlet == null) {
            servlet =
                    LoginServlet.start(
                            request.getConnectionMetaData().getConnector().getServer(),
                            this::provider,
                            properties,
                            sharedKey,
                            clock);
        }
        return servlet;
    }

    private @Nullable String issuer() {
        if (!properties.enabled()) {
            return null;
        }
        return properties.issuerUrl() != null
                ? properties.issuerUrl()
                : trusted.get().stream().map(OidcProvider::url).findFirst().orElse(null);
    }

    private OidcProvider provider() {
        var issuer = issuer();
        if (issuer == null) {
            throw ApiException.notImplemented("Single sign-on is not configured.");
        }
        return trusted.get().stream()
                .filter(provider -> provider.url().equals(issuer))
                .findFirst()
                .orElseThrow(() ->
                        ApiException.serviceUnavailable(
                                "kaptan.gateway.login.issuer-url is not among the trusted issuers: "
                                        + issuer));
    }
}
