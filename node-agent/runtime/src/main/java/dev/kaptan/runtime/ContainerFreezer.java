package dev.kaptan.runtime;

import java.io.IOException;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Pauses the containers of Pods. The CRI has no call for this, so it is no part of {@link
 * ContainerRuntime} (ADR 133).
 */
public interface ContainerFreezer {

    /** For a node whose containers have no processes. */
    ContainerFreezer NONE =
            new ContainerFreezer() {
                @Override
                public Map<String, State> states(Collection<String> podUids) {
                    return Map.of();
                }

                @Override
                public boolean setPaused(Collection<String> containers, boolean paused) {
                    return true;
                }
            };

    enum State {
        RUNNING,
        PAUSED,
        /** Not started yet, or exited. */
        STOPPED;

        /** Reads the name that Docker or containerd has for a state. An unknown one may run. */
        public static State of(String name) {
            return switch (name.toLowerCase(Locale.ROOT)) {
                case "paused" -> PAUSED;
                case "created", "stopped", "exited", "dead", "removing" -> STOPPED;
                default -> RUNNING;
            };
        }

        /** Returns the IDs of the containers in this state. */
        public Set<String> in(Map<String, State> states) {
            return states.keySet().stream()
                    .filter(id -> states.get(id) == this)
                    .collect(Collectors.toSet());
        }
    }

    /** Nothing listens at the engine's address. */
    final class EngineStoppedException extends IOException {
        private static final long serialVersionUID = 1L;

        public EngineStoppedException(Object address) {
            super("the container engine at " + address + " is not running");
        }
    }

    /** Returns the state of each container and sandbox of the Pods, by its ID. */
    Map<String, State> states(Collection<String> podUids) throws IOException;

    /** Returns whether it succeeded for all containers. */
    boolean setPaused(Collection<String> containers, boolean paused);
}
