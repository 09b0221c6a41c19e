package dev.kaptan.agent.handler;

import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;

import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.LifecycleHandler;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.TCPSocketAction;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** Runs a probe or lifecycle handler until it completes or times out. */
public final class ProbeOrHookRunner implements HookRunner {
    private final ContainerRuntime runtime;

    public ProbeOrHookRunner(ContainerRuntime runtime) {
        this.runtime = runtime;
    }

    public ProbeOrHookResult run(Probe probe, ProbeOrHookTarget target, Duration timeout) {
        if (probe.getGrpc() != null) {
            try {
                return GrpcProber.run(probe.getGrpc(), target.host(null), timeout);
            } catch (IllegalArgumentException e) {
                return ProbeOrHookResult.failure(String.valueOf(e.getMessage()));
            }
        }
        return run(probe.getExec(), probe.getHttpGet(), probe.getTcpSocket(), target, timeout);
    }

    @Override
    public ProbeOrHookResult run(
            LifecycleHandler hook, ProbeOrHookTarget target, Duration timeout) {
        if (hook.getSleep() != null) {
            return sleep(Duration.ofSeconds(hook.getSleep().getSeconds()), timeout);
        }
        return run(hook.getExec(), hook.getHttpGet(), hook.getTcpSocket(), target, timeout);
    }

    private ProbeOrHookResult run(
            @Nullable ExecAction exec,
            @Nullable HTTPGetAction httpGet,
            @Nullable TCPSocketAction tcpSocket,
            ProbeOrHookTarget target,
            Duration timeout) {
        try {
            if (exec != null) {
                return command(exec, target, timeout);
            }
            if (httpGet != null) {
                return HttpProber.run(httpGet, target, timeout);
            }
            return tcpSocket == null
                    ? ProbeOrHookResult.failure("missing handler")
                    : connect(tcpSocket, target, timeout);
        } catch (IllegalArgumentException e) {
            return ProbeOrHookResult.failure(String.valueOf(e.getMessage()));
        }
    }

    private ProbeOrHookResult command(ExecAction exec, ProbeOrHookTarget target, Duration timeout) {
        try {
            var result = runtime.exec(target.containerId(), exec.getCommand(), timeout);
            return new ProbeOrHookResult(result.exitCode() == 0, result.text());
        } catch (ContainerRuntimeException failure) {
            return ProbeOrHookResult.failure(
                    failure.kind() == ContainerRuntimeException.Kind.EXEC_TIMEOUT
                            ? "command timed out: \"%s\" timed out after %ds"
                                    .formatted(
                                            String.join(" ", exec.getCommand()),
                                            timeout.toSeconds())
                            : String.valueOf(failure.getMessage()));
        }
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
            return ProbeOrHookResult.failure(
                    "dial tcp %s:%d: %s".formatted(host, port, e.getMessage()));
        }
    }

    private static ProbeOrHookResult sleep(Duration requested, Duration timeout) {
        try {
            Thread.sleep(requested.compareTo(timeout) < 0 ? requested : timeout);
            return ProbeOrHookResult.success("");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ProbeOrHookResult.failure("interrupted");
        }
    }
}
