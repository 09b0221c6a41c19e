package dev.kaptan.testcluster.node;

import dev.kaptan.agent.lookup.ContainerLookup;
import dev.kaptan.agent.lookup.PodOrContainerLookupException;
import dev.kaptan.agent.simulated.PodScript;
import dev.kaptan.agent.simulated.SimulatedKubelet;
import dev.kaptan.agent.simulated.SimulatedNodes;
import dev.kaptan.api.engine.endpoints.loopback.ApiCall;
import dev.kaptan.api.engine.endpoints.request.ApiResponse;
import dev.kaptan.api.engine.endpoints.request.QueryParameters;
import dev.kaptan.api.model.status.ApiException;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.LogOptions;

import io.fabric8.kubernetes.api.model.Pod;

import org.jspecify.annotations.Nullable;

import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Responds to the requests that an API server forwards to nodes and other servers. All methods
 * throw an {@link ApiException} with a 4xx status for what cannot be simulated, which clients do
 * not retry.
 *
 * @param nodes waits until the nodes have started
 */
public record SimulatedKubeletApi(
        Supplier<SimulatedNodes> nodes, PodScript script, InstantSource clock) {

    private static final Pattern DIRECTORY =
            Pattern.compile("(/(volumes|snapshots)/[^/]+)(/content)?");

    /** A container's log. Writing it blocks for as long as the client follows it. */
    @FunctionalInterface
    public interface Log {
        void writeTo(OutputStream out) throws InterruptedException;
    }

    /** The parts of a kubelet path: {@code /operation/namespace/pod/container?query}. */
    private record StreamTarget(
            String operation,
            Pod pod,
            SimulatedKubelet kubelet,
            String container,
            QueryParameters query) {}

    /** Returns whether a stream is a log. All others need a connection upgrade. */
    public static boolean isLog(ApiResponse.NodeStream stream) {
        return !stream.upgrade();
    }

    public Log log(ApiResponse.NodeStream stream) {
        var target = target(stream);
        var query = target.query();
        boolean previous = query.flag("previous");
        var id =
                lookup(target, containers -> containers.forLogs(target.container(), previous))
                        .container()
                        .id();
        var options = logOptions(query, query.flag("follow") && !previous);
        return out ->
                target.kubelet()
                        .readLogs(
                                id,
                                options,
                                (bytes, source) -> {
                                    out.write(bytes);
                                    out.flush();
                                });
    }

    private LogOptions logOptions(QueryParameters query, boolean follow) {
        try {
            var seconds = number(query, "sinceSeconds");
            var time = query.first("sinceTime");
            var since =
                    seconds != null
                            ? clock.instant().minusSeconds(seconds)
                            : time.isEmpty() ? null : Instant.parse(time);
            return new LogOptions(
                    follow,
                    query.flag("timestamps"),
                    since,
                    number(query, "tailLines"),
                    number(query, "limitBytes"));
        } catch (IllegalArgumentException | DateTimeException invalid) {
            throw ApiException.badRequest(String.valueOf(invalid.getMessage()));
        }
    }

    private static @Nullable Long number(QueryParameters query, String name) {
        return query.first(name).isEmpty() ? null : Long.valueOf(query.first(name));
    }

    /** Runs a scripted command, and returns the streams that the client asked for. */
    public ExecResult exec(ApiResponse.NodeStream stream) {
        var target = target(stream);
        if (!target.operation().equals("exec")) {
            throw unsupported(target.operation() + " needs a real container");
        }
        var container = lookup(target, containers -> containers.running(target.container()));
        var handler = script.of(target.pod(), container.spec()).exec();
        if (handler == null) {
            throw unsupported("exec needs a script; see ContainerBehavior.respondsToExec");
        }
        var result = handler.apply(target.query().all("command"));
        return new ExecResult(
                result.exitCode(),
                target.query().flag("output") ? result.stdout() : new byte[0],
                target.query().flag("error") ? result.stderr() : new byte[0]);
    }

    private StreamTarget target(ApiResponse.NodeStream stream) {
        var uri = URI.create(stream.pathAndQuery());
        var parts = uri.getPath().split("/", -1);
        var pod = nodes.get().pod(parts[2], parts[3]);
        var kubelet = pod == null ? null : nodes.get().kubeletOf(pod);
        if (pod == null || kubelet == null) {
            throw unsupported("no simulated kubelet runs the Pod " + parts[3]);
        }
        return new StreamTarget(
                parts[1],
                pod,
                kubelet,
                parts[parts.length - 1],
                ApiCall.parseQuery(uri.getRawQuery()));
    }

    private static <T> T lookup(StreamTarget target, Function<ContainerLookup, T> find) {
        try {
            return find.apply(target.kubelet().containersOf(target.pod()));
        } catch (PodOrContainerLookupException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** Confirms the provisioner's requests for volume directories, without creating any. */
    public static ApiResponse.Document proxy(ApiResponse.Proxy target, String method) {
        var path = DIRECTORY.matcher(target.path());
        if (target.nodeName() == null || !path.matches()) {
            throw unsupported("there is no server to proxy to");
        }
        var json =
                method.equals("PUT")
                        ? "{\"path\":\"/var/lib/simulated" + path.group(1) + "\",\"ready\":true}"
                        : "{}";
        return new ApiResponse.Document(
                200,
                "application/json",
                ApiResponse.Content.of(json.getBytes(StandardCharsets.UTF_8)),
                List.of(),
                Map.of());
    }

    public static ApiException unsupported(String why) {
        return ApiException.badRequest("Pods are simulated in this cluster: " + why);
    }
}
