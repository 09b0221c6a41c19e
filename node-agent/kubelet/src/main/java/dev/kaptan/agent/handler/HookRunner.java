package dev.kaptan.agent.handler;

import io.fabric8.kubernetes.api.model.LifecycleHandler;

import java.time.Duration;

/** Runs the handler of a postStart or preStop hook until it completes or times out. */
@FunctionalInterface
public interface HookRunner {

    ProbeOrHookResult run(LifecycleHandler hook, ProbeOrHookTarget target, Duration timeout);
}
