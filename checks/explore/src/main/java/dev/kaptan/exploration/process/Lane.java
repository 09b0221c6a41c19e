package dev.kaptan.exploration.process;

import dev.kaptan.exploration.manifest.OperatorInstaller;
import dev.kaptan.observation.process.Sandbox;

import org.jspecify.annotations.Nullable;

/**
 * Where one run after the other takes place.
 *
 * @param network null for that of this host
 */
record Lane(
        Sandbox operator,
        Sandbox test,
        Namespaces.@Nullable Network network,
        OperatorInstaller installer) {}
