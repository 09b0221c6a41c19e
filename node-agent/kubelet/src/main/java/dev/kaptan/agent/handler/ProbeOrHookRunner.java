package dev.kaptan.agent.handler;

import dev.kaptan.agent.environment.VariableExpansion;
import dev.kaptan.client.workqueue.DelayScheduler;
import dev.kaptan.helpers.GoStrings;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;

/** Runs a probe or lifecycle handler until it completes or times out. */
public final class ProbeOrHookRunner implements ProbeRunner, HookRunner {
    private final ContainerRuntime runtime;
    private final DelayScheduler timers;
    private final IntSupplier minor;

    /**
     * @param minor the node's minor version of Kubernetes, for the {@code User-Agent} header
     */
    public ProbeOrHookRunner(ContainerRuntime runtime, DelayScheduler timers, IntSupplier minor) {
        this.runtime = runtime;
        this.timers = timers;
        this.minor = minor;
    }

    @Override
    public ProbeOrHookResult run(Probe probe, ProbeOrHookTarget target, Duration timeout) {
        try {
            if (probe.getExec() != null) {
                return execProbe(probe.getExec(), target, timeout);
            }
            if (probe.getHttpGet() != null) {
                return HttpProber.probe(probe.getHttpGet(), target, userAgent("probe"), timeout);
            }
            return probe.getGrpc() == null
                    ? connect(probe.getTcpSocket(), target, timeout)
                    : GrpcProber.run(
                            probe.getGrpc(), target.host(null), userAgent("probe"), timeout);
        } catch (RuntimeException e) {
            return ProbeOrHookResult.error(e);
        }
    }

    /** The API accepts a {@code tcpSocket} hook, but no kubelet runs one. */
    @Override
    public ProbeOrHookResult run(
            LifecycleHandler hook, ProbeOrHookTarget target, Duration timeout) {
        try {
            if (hook.getExec() != null) {
                return execHook(hook.getExec().getCommand(), target, timeout);
            }
            if (hook.getHttpGet() != null) {
                return HttpProber.hook(hook.getHttpGet(), target, userAgent("lifecycle"), timeout);
            }
            return hook.getSleep() == null
                    ? ProbeOrHookResult.failure("invalid handler: tcpSocket")
                    : sleep(Duration.ofSeconds(hook.getSleep().getSeconds()), timeout);
        } catch (RuntimeException e) {
            return ProbeOrHookResult.error(e);
        }
    }

    private String userAgent(String purpose) {
        return "kube-" + purpose + "/1." + minor.getAsInt();
    }

    private ProbeOrHookResult execProbe(
            ExecAction exec, ProbeOrHookTarget target, Duration timeout) {
        var command = VariableExpansion.expandAll(exec.getCommand(), staticVariables(target));
        try {
            var result = runtime.exec(target.containerId(), command, timeout);
            return result.exitCode() == 0
                    ? ProbeOrHookResult.success(result.text())
                    : ProbeOrHookResult.failure(result.text());
        } catch (ContainerRuntimeException failure) {
            if (failure.kind() != ContainerRuntimeException.Kind.EXEC_TIMEOUT) {
                throw failure;
            }
            return ProbeOrHookResult.failure(
                    "command timed out: %s timed out after %s"
                            .formatted(
                                    GoStrings.quote(String.join(" ", command)),
                                    GoDuration.format(timeout)));
        }
    }

    /**
     * Returns the variables that a probe's command can refer to. As upstream, they are the values
     * of {@code env} as written: one with {@code valueFrom} is empty, and none is expanded itself.
     */
    private static Map<String, String> staticVariables(ProbeOrHookTarget target) {
        var variables = new HashMap<String, String>();
        for (var variable : target.container().spec().getEnv()) {
            variables.put(variable.getName(), Objects.requireNonNullElse(variable.getValue(), ""));
        }
        return variables;
    }

    /** Unlike that of a probe, the command of a hook is not expanded. */
    private ProbeOrHookResult execHook(
            List<String> command, ProbeOrHookTarget target, Duration timeout) {
        var result = runtime.exec(target.containerId(), command, timeout);
        if (result.exitCode() == 0) {
            return ProbeOrHookResult.success("");
        }
        return ProbeOrHookResult.failure(
                "command '%s' exited with %d: %s, message: %s"
                        .formatted(
                                String.join(" ", command),
                                result.exitCode(),
                                new String(result.stderr(), StandardCharsets.UTF_8),
                                GoStrings.quote(result.text())));
    }

    private static ProbeOrHookResult connect(
            TCPSocketAction tcp, ProbeOrHookTarget target, Duration timeout) {
        var host = target.host(tcp.getHost());
        int port = target.port(tcp.getPort());
        try (var socket = new Socket()) {
            int millis = (int) Math.min(Integer.MAX_VALUE, timeout.toMillis());
            socket.connect(new InetSocketAddress(host, port), millis);
            return ProbeOrHookResult.success("");
        } catch (IOException e) {
            return ProbeOrHookResult.failure(HttpProbeClient.dialError(host, port, e));
        }
    }

    private ProbeOrHookResult sleep(Duration requested, Duration timeout) {
        var elapsed = new CountDownLatch(1);
        timers.after(requested.compareTo(timeout) < 0 ? requested : timeout, elapsed::countDown);
        try {
            elapsed.await();
            return ProbeOrHookResult.success("");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ProbeOrHookResult.failure("interrupted");
        }
    }
}
