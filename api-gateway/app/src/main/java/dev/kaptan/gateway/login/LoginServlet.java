package dev.kaptan.gateway.login;

import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.oidc.OidcProvider;
import dev.kaptan.gateway.reload.DerivedValue;

import jakarta.servlet.Filter;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.eclipse.jetty.ee11.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.component.LifeCycle;

import java.io.IOException;
import java.security.PrivateKey;
import java.time.Clock;
import java.util.function.Supplier;

/**
 * Runs the {@link LoginFlow} of the current provider in a servlet context, without a Spring
 * context. Every error is a {@code Status}.
 */
@SuppressWarnings("serial") // never serialized
final class LoginServlet extends HttpServlet {

    private static final int DISCARD_LIMIT_BYTES = 1 << 20;

    private final Supplier<Filter> flow;

    private LoginServlet(Supplier<Filter> flow) {
        this.flow = flow;
    }

    /** Returns the context, which has no thread or file to release. */
    static Request.Handler start(
            Server server,
            Supplier<OidcProvider> provider,
            LoginProperties properties,
            PrivateKey sharedKey,
            Clock clock) {
        var context = new ServletContextHandler();
        context.setServer(server);
        context.addServlet(
                new LoginServlet(
                        new DerivedValue<>(
                                provider,
                                current ->
                                        new LoginFlow(current, properties, sharedKey, clock)
                                                .filters())),
                "/");
        LifeCycle.start(context);
        return context;
    }

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        // Jetty ends an upload that the response precedes, and the client may lose that response.
        request.getParameterMap();
        request.getInputStream().skip(DISCARD_LIMIT_BYTES);
        try {
            flow.get()
                    .doFilter(
                            request,
                            response,
                            (_, _) -> {
                                throw ApiException.unknownPath();
                            });
        } catch (ApiException e) {
            response.setStatus(e.code());
            JsonResponse.write(response, e.status().toJson());
        }
    }
}
