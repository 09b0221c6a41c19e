package dev.kaptan.junit;

import dev.kaptan.junit.internal.ContainerRule.Behavior;
import dev.kaptan.junit.internal.ContainerRule.Exit;
import dev.kaptan.junit.internal.ContainerRule.Output;
import dev.kaptan.junit.internal.IsolatedRuntime;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * What a simulated container does, for {@link Kaptan#simulate}. Instances are immutable.
 *
 * <pre>{@code
 * cluster.simulate(Containers.withImage("web:2"), ContainerBehavior.prints("no database"), ContainerBehavior.exits(1));
 * }</pre>
 *
 * <p>Without a behavior, init containers and the containers of Jobs exit with 0 at once, and all
 * others run and are ready.
 */
public final class ContainerBehavior {

    private static final int KILLED = 137;

    final Behavior behavior;

    private ContainerBehavior(Behavior behavior) {
        this.behavior = behavior;
    }

    private static ContainerBehavior of(Exit exit) {
        return new ContainerBehavior(new Behavior(exit, null, null, null, null));
    }

    /**
     * Exits at once. A container that is restarted then goes into CrashLoopBackOff.
     *
     * @param code the exit code
     * @return the behavior
     */
    public static ContainerBehavior exits(int code) {
        return exits(code, Duration.ZERO);
    }

    /**
     * Exits after running for a while.
     *
     * @param code the exit code
     * @param after cluster time, which {@link Kaptan#advance} can skip
     * @return the behavior
     * @throws IllegalArgumentException if the duration is negative
     */
    public static ContainerBehavior exits(int code, Duration after) {
        if (after.isNegative()) {
            throw new IllegalArgumentException(
                    "the duration must not be negative, but is " + after);
        }
        return of(new Exit(after, code, false));
    }

    /**
     * Is killed at once, with exit code 137 and the reason OOMKilled.
     *
     * @return the behavior
     */
    public static ContainerBehavior runsOutOfMemory() {
        return of(new Exit(Duration.ZERO, KILLED, true));
    }

    /**
     * Runs until it is stopped, even in a Job or as an init container.
     *
     * @return the behavior
     */
    public static ContainerBehavior keepsRunning() {
        return of(new Exit(null, 0, false));
    }

    /**
     * Sets the readiness of a running container, with or without a readiness probe.
     *
     * @param ready whether it is ready
     * @return the behavior
     */
    public static ContainerBehavior ready(boolean ready) {
        return new ContainerBehavior(new Behavior(null, ready, null, null, null));
    }

    /**
     * Cannot start, with ErrImagePull and then ImagePullBackOff. Running containers continue.
     *
     * @param message the registry's error, such as {@code manifest unknown}
     * @return the behavior
     */
    public static ContainerBehavior failsToPull(String message) {
        return new ContainerBehavior(new Behavior(null, null, message, null, null));
    }

    /**
     * Writes to its log: a running container at once, and any other when it starts.
     *
     * @param lines the lines, without line breaks
     * @return the behavior
     */
    public static ContainerBehavior prints(String... lines) {
        return new ContainerBehavior(new Behavior(null, null, null, List.of(lines), null));
    }

    /**
     * Responds to exec. Standard input is ignored. Without this behavior, exec fails with 400.
     *
     * @param handler receives the command and its arguments, on a thread of the cluster
     * @return the behavior
     */
    public static ContainerBehavior respondsToExec(Function<List<String>, ExecOutput> handler) {
        var exec =
                handler.andThen(
                        result -> new Output(result.exitCode(), result.stdout(), result.stderr()));
        return new ContainerBehavior(
                new Behavior(null, null, null, null, IsolatedRuntime.callback(exec)));
    }
}
