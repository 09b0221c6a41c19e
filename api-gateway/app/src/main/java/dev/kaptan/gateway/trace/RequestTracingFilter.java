package dev.kaptan.gateway.trace;

import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.http.RequestContext;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.jspecify.annotations.Nullable;
import org.springframework.security.access.AccessDeniedException;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Emits a span for each completed request and for each of its store calls. A request that creates a
 * Pod starts that Pod's trace. Span names and the rule for trusting a {@code traceparent} match
 * upstream's.
 */
final class RequestTracingFilter implements Filter {

    private static final Set<String> TRUSTED = Set.of(User.MASTERS_GROUP, "system:monitoring");

    /** The {@code traceparent} header format (W3C Trace Context, 3.2.2). */
    private static final Pattern PARENT =
            Pattern.compile("[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?");

    private final Tracer tracer;
    private final Supplier<User> users;
    private final InstantSource clock;

    RequestTracingFilter(Tracer tracer, Supplier<User> users, InstantSource clock) {
        this.tracer = tracer;
        this.users = users;
        this.clock = clock;
    }

    private record CompletedRequest(
            HttpServletRequest request,
            String auditId,
            int code,
            Instant start,
            Instant end,
            StoreCallRecorder work) {}

    @Override
    public void doFilter(ServletRequest servlet, ServletResponse reply, FilterChain chain)
            throws IOException, ServletException {
        var request = (HttpServletRequest) servlet;
        var response = (HttpServletResponse) reply;
        var work = new StoreCallRecorder(clock);
        Instant start = clock.instant();
        Throwable thrown = work.during(() -> invokeChain(chain, request, response));
        String auditId = response.getHeader("Audit-Id");
        write(
                new CompletedRequest(
                        request,
                        auditId == null ? "" : auditId,
                        code(thrown, response),
                        start,
                        clock.instant(),
                        work));
        switch (thrown) {
            case null -> {}
            case IOException e -> throw e;
            case ServletException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> throw new ServletException(thrown);
        }
    }

    /**
     * Runs the chain and returns what it throws, because {@code ScopedValue} can propagate only one
     * exception type.
     */
    private static @Nullable Throwable invokeChain(
            FilterChain chain, HttpServletRequest request, HttpServletResponse response) {
        try {
            chain.doFilter(request, response);
            return null;
        } catch (IOException | ServletException | RuntimeException | Error e) {
            return e;
        }
    }

    /** Returns the HTTP status. After an exception, it is the one that outer filters will send. */
    private static int code(@Nullable Throwable thrown, HttpServletResponse response) {
        return switch (thrown) {
            case null -> response.getStatus();
            case ServletException e when e.getCause() != null -> code(e.getCause(), response);
            case ApiException e -> e.code();
            case AccessDeniedException _ -> HttpServletResponse.SC_FORBIDDEN;
            default -> HttpServletResponse.SC_INTERNAL_SERVER_ERROR;
        };
    }

    private void write(CompletedRequest completed) {
        TraceContext sent = parseTraceparent(completed.request().getHeader("traceparent"));
        boolean trusted = users.get().groups().stream().anyMatch(TRUSTED::contains);
        String pod = createdPodTraceId(completed);
        if (sent != null && trusted) {
            TraceContext own = write(completed, span(completed).setParent(sent)::start);
            if (pod != null) {
                var first = span(completed).setNoParent().addLink(new Link(own));
                write(completed, () -> FixedTraceIdSampler.begin(pod, first::start));
            }
            return;
        }
        var first = span(completed).setNoParent();
        if (sent != null) {
            first.addLink(new Link(sent));
        }
        write(
                completed,
                pod == null ? first::start : () -> FixedTraceIdSampler.begin(pod, first::start));
    }

    private TraceContext write(CompletedRequest completed, Supplier<Span> first) {
        Span span = first.get();
        if (!span.isNoop()) {
            for (var requestContext : completed.work().calls()) {
                at(tracer.spanBuilder(), name(requestContext.operation()), requestContext.start())
                        .setParent(span.context())
                        .kind(Span.Kind.CLIENT)
                        .start()
                        .end(nanos(requestContext.end()), TimeUnit.NANOSECONDS);
            }
        }
        span.end(nanos(completed.end()), TimeUnit.NANOSECONDS);
        return span.context();
    }

    private Span.Builder span(CompletedRequest completed) {
        var request = completed.request();
        String agent = request.getHeader("User-Agent");
        return at(
                        tracer.spanBuilder(),
                        name(request.getMethod(), RequestContext.of(request).info()),
                        completed.start())
                .kind(Span.Kind.SERVER)
                .tag("http.request.method", request.getMethod())
                .tag("http.response.status_code", completed.code())
                .tag(
                        "http.target",
                        request.getRequestURI()) // the query may contain commands and tokens
                .tag("user_agent.original", agent == null ? "" : agent)
                .tag("audit-id", completed.auditId());
    }

    private static Span.Builder at(Span.Builder span, String name, Instant start) {
        return span.name(name).startTimestamp(nanos(start), TimeUnit.NANOSECONDS);
    }

    private static long nanos(Instant time) {
        return TimeUnit.SECONDS.toNanos(time.getEpochSecond()) + time.getNano();
    }

    /** Returns upstream's span name for a storage operation. */
    private static String name(String operation) {
        return switch (operation) {
            case "create" -> "Create etcd3";
            case "update" -> "GuaranteedUpdate etcd3";
            case "delete" -> "Delete etcd3";
            case "get" -> "Get etcd3";
            case "list" -> "List etcd3";
            default -> operation + " etcd3";
        };
    }

    /** Returns a request's span name. It omits object names, so similar requests share it. */
    static String name(String method, RequestInfo info) {
        if (!info.resourceRequest()) {
            return method;
        }
        var name = new StringBuilder(method).append(info.apiGroup().isEmpty() ? " /api" : " /apis");
        if (!info.apiGroup().isEmpty()) {
            name.append('/').append(info.apiGroup());
        }
        name.append('/').append(info.apiVersion());
        if (!info.namespace().isEmpty()) {
            name.append("/namespaces/{:namespace}");
        }
        name.append('/').append(info.resource());
        if (!info.name().isEmpty()) {
            name.append("/{:name}");
        }
        if (!info.subresource().isEmpty()) {
            name.append('/').append(info.subresource());
        }
        return name.toString();
    }

    private @Nullable TraceContext parseTraceparent(@Nullable String header) {
        var parts = PARENT.matcher(header == null ? "" : header);
        if (!parts.matches()) {
            return null;
        }
        return tracer.traceContextBuilder()
                .traceId(parts.group(1))
                .parentId(parts.group(2))
                .spanId(parts.group(2))
                .sampled((Integer.parseInt(parts.group(3), 16) & 1) == 1)
                .build();
    }

    /** Returns the trace ID of the Pod that the request created, or null for other requests. */
    private static @Nullable String createdPodTraceId(CompletedRequest completed) {
        RequestInfo info = RequestContext.of(completed.request()).info();
        byte[] pod = completed.work().pod();
        if (pod == null
                || completed.code() != HttpServletResponse.SC_CREATED
                || !info.resource().equals("pods")
                || !info.subresource().isEmpty()) {
            return null;
        }
        return Json.text(Json.parse(pod), "metadata", "uid").replace("-", "");
    }
}
