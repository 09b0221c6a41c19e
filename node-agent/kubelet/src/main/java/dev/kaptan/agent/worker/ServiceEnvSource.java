package dev.kaptan.agent.worker;

import io.fabric8.kubernetes.api.model.Pod;

import java.util.Map;

/** Provides the environment variables for the Services that are visible to a Pod. */
@FunctionalInterface
public interface ServiceEnvSource {

    Map<String, String> variables(Pod pod);
}
