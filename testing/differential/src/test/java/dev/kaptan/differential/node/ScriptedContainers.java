package dev.kaptan.differential.node;

import dev.kaptan.runtime.Container;
import dev.kaptan.runtime.ContainerRuntime;
import dev.kaptan.runtime.ContainerRuntimeException;
import dev.kaptan.runtime.ContainerSpec;
import dev.kaptan.runtime.ContainerState.ExitCause;
import dev.kaptan.runtime.ExecResult;
import dev.kaptan.runtime.memory.InMemoryContainerRuntime;
import dev.kaptan.runtime.memory.SimulatedBehavior;

import org.junit.platform.commons.support.ReflectionSupport;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Does on the in-memory runtime what the scripts {@code run} and {@code handle} do in containers.
 */
final class ScriptedContainers implements ScenarioPod.Processes {
    private static final Duration START = Duration.ofMillis(400);
    private static final Duration EXEC = Duration.ofMillis(50);
    private static final String NO_PROGRAM = "OCI runtime: executable file not found";

    /** A running container: the words of its program, and its end. */
    private record Process(String id, List<String> program, CompletableFuture<?> ended) {
        int number(int index) {
            return index < program.size() ? Integer.parseInt(program.get(index)) : 0;
        }
    }

    private final VirtualTime time;
    private final Workspace workspace;
    private final InMemoryContainerRuntime memory;
    private final Map<String, List<String>> programs = new ConcurrentHashMap<>();
    private final Map<String, Process> running = new ConcurrentHashMap<>();
    private Runnable onExit = () -> {};

    ScriptedContainers(VirtualTime time, Workspace workspace) {
        this.time = time;
        this.workspace = workspace;
        memory = new InMemoryContainerRuntime(time, this::behavior);
        memory.updatePodCidr(List.of("10.244.0.0/24"));
    }

    void onExit(Runnable listener) {
        onExit = listener;
    }

    private SimulatedBehavior behavior(ContainerSpec spec) {
        programs.put(spec.name(), spec.args());
        return spec.command().getFirst().equals("/t/run")
                ? SimulatedBehavior.runsForever()
                : SimulatedBehavior.failsToStart(NO_PROGRAM);
    }

    /** Returns the runtime, in which starts, stops and commands take time. */
    ContainerRuntime runtime() {
        return (ContainerRuntime)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {ContainerRuntime.class},
                        (proxy, method, arguments) -> call(method, arguments));
    }

    @SuppressWarnings("unchecked")
    private Object call(Method method, Object[] arguments) {
        switch (method.getName()) {
            case "startContainer" -> start(memory.container((String) arguments[0]));
            case "stopContainer" ->
                    stop(memory.container((String) arguments[0]), (Duration) arguments[1]);
            case "exec" -> {
                return exec(
                        memory.container((String) arguments[0]),
                        (List<String>) arguments[1],
                        (Duration) arguments[2]);
            }
            default -> {
                return ReflectionSupport.invokeMethod(method, memory, arguments);
            }
        }
        return null;
    }

    private void start(Container container) {
        time.sleep(START);
        memory.startContainer(container.id());
        var name = container.name();
        var program = Workspace.nth(programs.get(name), workspace.count(name, "start"));
        var process =
                new Process(container.id(), List.of(program.split(" ")), new CompletableFuture<>());
        running.put(name, process);
        workspace.note(name, "start");
        if (workspace.has(name + ".see")) {
            tell(name, "see");
        }
        if (program.startsWith("exit")) {
            time.after(EXEC, () -> finish(name, process, process.number(1)));
        }
    }

    private void stop(Container container, Duration grace) {
        var name = container.name();
        var process = running.get(name);
        if (process == null || !process.id().equals(container.id())) {
            return;
        }
        workspace.note(name, "TERM");
        if (!process.program().getFirst().equals("ignore")) {
            time.after(
                    EXEC.plusSeconds(process.number(2)),
                    () -> finish(name, process, process.number(1)));
        }
        if (!time.await(process.ended(), grace)) {
            end(name, process, 137);
        }
    }

    private ExecResult exec(Container container, List<String> command, Duration timeout) {
        var name = container.name();
        var process = running.get(name);
        if (process == null
                || !process.id().equals(container.id())
                || !command.getFirst().equals("/t/handle")) {
            throw ContainerRuntimeException.of(
                    ContainerRuntimeException.Kind.EXEC,
                    process == null ? "not running" : NO_PROGRAM);
        }
        var handler = command.get(2);
        var result = workspace.result(name, handler);
        workspace.note(name, handler + " " + result);
        var deadline = time.instant().plus(timeout);
        var pause = result.equals("slow") ? Duration.ofSeconds(8) : EXEC;
        do {
            if (time.await(process.ended(), pause)) {
                return new ExecResult(137, new byte[0], new byte[0]);
            }
            if (time.instant().isAfter(deadline)) {
                throw ContainerRuntimeException.of(
                        ContainerRuntimeException.Kind.EXEC_TIMEOUT, "timed out");
            }
            pause = Duration.ofSeconds(1);
            result = result.equals("hang") ? workspace.result(name, handler) : result;
        } while (result.equals("hang"));
        boolean fails = result.equals("fail");
        return new ExecResult(
                fails ? 1 : 0,
                (fails ? "scripted failure\n" : "").getBytes(StandardCharsets.UTF_8),
                new byte[0]);
    }

    @Override
    public void tell(String container, String command) {
        var process = running.get(container);
        if (process != null && command.startsWith("see")) {
            workspace.note(container, "saw " + InMemoryNode.UNKNOWN);
        } else if (process != null) {
            finish(container, process, Integer.parseInt(command.split(" ")[1]));
        }
    }

    @Override
    public void killSandbox() {
        memory.sandboxes().forEach(sandbox -> memory.stopSandbox(sandbox.id()));
        onExit.run();
    }

    private void finish(String name, Process process, int code) {
        if (!process.ended().isDone()) {
            workspace.note(name, "exit " + code);
            end(name, process, code);
        }
    }

    private void end(String name, Process process, int code) {
        memory.end(process.id(), code, ExitCause.EXITED);
        running.remove(name, process);
        onExit.run();
        process.ended().complete(null);
    }
}
