package dev.kaptan.gateway.trace;

import dev.kaptan.api.engine.server.RequestFilter;
import dev.kaptan.api.engine.server.exchange.Exchange;
import dev.kaptan.api.engine.server.exchange.RequestHandler;
import dev.kaptan.api.model.json.Json;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.gateway.store.StoreCallRecorder;
import dev.kaptan.plugin.authentication.User;
import dev.kaptan.plugin.authorization.RequestInfo;

import io.micrometer.tracing.Link;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.TraceContext;
import io.micrometer.tracing.Tracer;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.HttpURLConnection;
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
final class RequestTracingFilter implements RequestFilter {

    private static final Set<String> TRUSTED = Set.of(User.MASTERS_GROUP, "system:monitoring");

    /** The {@code traceparent} header format (W3C Trace Context, 3.2.2). */
    private static final Pattern PARENT =
            Pattern.compile("[0-9a-f]{2}-([0-9a-f]{32})-([0-9a-f]{16})-([0-9a-f]{2})(-.*)?");

    private final Tracer tracer;

    private final InstantSource clock;

    RequestTracingFilter(Tracer tracer, InstantSource clock) {
        this.tracer = tracer;

        this.clock = clock;
    }

    private record CompletedRequest(
            Exchange request, int code, Instant start, Instant end, StoreCallRecorder work) {}

    @Override
    public void filter(Exchange exchange, RequestHandler next) throws IOException {
        var work = new StoreCallRecorder(clock);
        Instant start = clock.instant();
        int code = HttpURLConnection.HTTP_INTERNAL_ERROR;
        try {
            work.during(() -> {
                next.handle(exchange);
                return true;
            });
            code = exchange.status();
        } catch (ApiException e) {
            code = e.code();
            throw e;
        } finally {
            write(new CompletedRequest(exchange, code, start, clock.instant(), work));
        }
    }

    private void write(CompletedRequest completed) {
        TraceContext sent = parseTraceparent(completed.request().header("traceparent"));
        boolean trusted = completed.request().user().groups().stream().anyMatch(TRUSTED::contains);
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
        String agent = request.header("User-Agent");
        return at(
                        tracer.spanBuilder(),
                        name(request.method(), request.context().info()),
                        completed.start())
                .kind(Span.Kind.SERVER)
                .tag("http.request.method", request.method())
                .tag("http.response.status_code", completed.code())
                .tag("http.target", request.rawPath()) // the query may contain commands and tokens
                .tag("user_agent.original", agent == null ? "" : agent)
                .tag("audit-id", request.auditId());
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
        RequestInfo info = completed.request().context().info();
        byte[] pod = completed.work().pod();
        if (pod == null
                || completed.code() != HttpURLConnection.HTTP_CREATED
                || !info.resource().equals("pods")
                || !info.subresource().isEmpty()) {
            return null;
        }
        return Json.text(Json.parse(pod), "metadata", "uid").replace("-", "");
    }
}
