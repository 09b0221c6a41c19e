package dev.kaptan.robustness.run;

import dev.kaptan.robustness.cluster.EngineUnderTest;
import dev.kaptan.robustness.cluster.PortAllocator;
import dev.kaptan.robustness.nemesis.Fault;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/** The settings of one run. */
record RobustnessOptions(
        EngineUnderTest engine,
        int members,
        Duration time,
        long seed,
        LoadProfile load,
        Set<Fault> faults,
        boolean disks,
        boolean ownDatabase,
        PortAllocator ports,
        @Nullable Path directory) {

    @Override
    public String toString() {
        return "seed %d: %d members of %s, %s, %s"
                .formatted(seed, members, engine.getClass().getSimpleName(), load, faults);
    }
}
