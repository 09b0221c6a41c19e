package dev.kaptan.gateway.audit;

import dev.kaptan.api.engine.storage.StoreException;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.AuditBodyRecorder;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.gateway.reload.ConfigFileWatcher;
import dev.kaptan.gateway.reload.ReloadListener;
import dev.kaptan.plugin.authentication.User;

import io.micrometer.core.instrument.MeterRegistry;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * A servlet filter that audits requests according to a policy. It runs before authentication, so
 * that requests with rejected credentials are audited too. The filter from {@link
 * #afterAuthentication} handles authenticated requests.
 */
public final class AuditFilter implements Filter, AutoCloseable {

    private static final String RECEIVED = AuditFilter.class.getName();

    private final Supplier<AuditPolicy> policy;
    private final UnionAuditSink trail;
    private final Supplier<User> users;
    private final Clock clock;

    private AuditFilter(
            Supplier<AuditPolicy> policy, UnionAuditSink trail, Supplier<User> users, Clock clock) {
        this.policy = policy;
        this.trail = trail;
        this.users = users;
        this.clock = clock;
    }

    /**
     * Loads the audit policy and opens the backends.
     *
     * @param files reloads the policy and the webhook's configuration
     * @param users returns the authenticated user of the current thread's request
     * @throws IllegalArgumentException if a file is invalid
     */
    public static AuditFilter of(
            AuditSettings settings,
            ConfigFileWatcher files,
            Supplier<User> users,
            Clock clock,
            MeterRegistry meters) {
        var file = settings.policyFile();
        Supplier<AuditPolicy> policy =
                files.watch(List.of(file), _ -> AuditPolicyFile.read(file), ReloadListener.NONE);
        var metrics = new AuditMetrics(meters);
        var backends = new ArrayList<AuditBackend>();
        var log = settings.log();
        if (log != null) {
            backends.add(AuditLogBackend.open(log, clock, metrics));
        }
        var webhook = settings.webhook();
        if (webhook != null) {
            backends.add(AuditWebhookBackend.open(webhook, files, metrics));
        }
        return new AuditFilter(policy, new UnionAuditSink(backends, metrics), users, clock);
    }

    /** Flushes the remaining events for at most a few seconds. */
    @Override
    public void close() {
        trail.close();
    }

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse reply, FilterChain chain)
            throws IOException, ServletException {
        var request = (HttpServletRequest) servlet;
        var response = (HttpServletResponse) reply;
        request.setAttribute(RECEIVED, clock.instant());
        try {
            chain.doFilter(request, response);
        } catch (IOException | ServletException | RuntimeException | Error e) {
            end(request, response, e);
            throw e;
        }
        end(request, response, null);
    }

    private void end(
            HttpServletRequest request, HttpServletResponse response, @Nullable Throwable thrown) {
        AuditedRequest audited =
                AuditBodyRecorder.of(request) instanceof AuditedRequest known
                        ? known
                        : audited(request, response, null);
        Throwable cause =
                thrown instanceof ServletException && thrown.getCause() != null
                        ? thrown.getCause()
                        : thrown;
        switch (cause) {
            case null -> audited.completed(response.getStatus());
            case ApiException e -> {
                audited.recordFailure(e.status());
                audited.completed(e.code());
            }
            case StoreException _ -> audited.completed(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            case IOException _ -> audited.completed(response.getStatus());
            default -> audited.panicked();
        }
    }

    /**
     * Returns the filter that runs after authentication, because the policy may depend on the user.
     */
    public Filter afterAuthentication() {
        return (servlet, response, chain) -> {
            var request = (HttpServletRequest) servlet;
            var audited = audited(request, (HttpServletResponse) response, users.get());
            AuditBodyRecorder.attach(request, audited);
            audited.received();
            switch (audited.annotations().during(() -> invokeChain(chain, request, response))) {
                case null -> {}
                case IOException e -> throw e;
                case ServletException e -> throw e;
                case Exception e -> throw new ServletException(e);
            }
        };
    }

    /**
     * Runs the chain and returns any checked exception instead of throwing it, because {@code
     * ScopedValue} can propagate only one exception type.
     */
    private static @Nullable Exception invokeChain(
            FilterChain chain, ServletRequest request, ServletResponse response) {
        try {
            chain.doFilter(request, response);
            return null;
        } catch (IOException | ServletException e) {
            return e;
        }
    }

    /** Returns the filter that records the impersonated user in the audit event. */
    public Filter afterImpersonation() {
        return (request, response, chain) -> {
            if (AuditBodyRecorder.of((HttpServletRequest) request)
                    instanceof AuditedRequest audited) {
                audited.recordImpersonation(users.get());
            }
            chain.doFilter(request, response);
        };
    }

    private AuditedRequest audited(
            HttpServletRequest request, HttpServletResponse response, @Nullable User user) {
        var requestContext = RequestContext.of(request);
        AuditPolicy.RequestAuditConfig decision = policy.get().decide(user, requestContext.info());
        trail.metrics().recordLevel(decision.level());
        String query = request.getQueryString();
        String agent = request.getHeader("User-Agent");
        String id = response.getHeader("Audit-Id");
        return new AuditedRequest(
                new AuditRequestInfo(
                        id == null ? "" : id,
                        user,
                        requestContext.info(),
                        requestContext.isLongRunning(),
                        request.getRequestURI() + (query == null ? "" : "?" + query),
                        request.getRemoteAddr(),
                        agent == null ? "" : agent,
                        (Instant) request.getAttribute(RECEIVED)),
                decision,
                trail,
                clock);
    }
}
