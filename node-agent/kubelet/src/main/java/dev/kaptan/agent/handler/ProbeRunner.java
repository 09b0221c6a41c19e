package dev.kaptan.agent.handler;

import io.fabric8.kubernetes.api.model.Probe;

import java.time.Duration;

/** Runs the handler of a probe until it completes or times out. */
@FunctionalInterface
public interface ProbeRunner {

    ProbeOrHookResult run(Probe probe, ProbeOrHookTarget target, Duration timeout);
}
