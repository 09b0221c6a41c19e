package dev.kaptan.benchmarks.servers;

import dev.kaptan.benchmarks.process.KaptanLauncher;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Selects the sides of a comparison. */
final class SideOptions {

    @Option(
            names = "--native",
            paramLabel = "DIR",
            description = "Also measure the native executable DIR/bin/kaptan")
    private @Nullable Path distribution;

    @Option(
            names = "--baseline",
            paramLabel = "DIR",
            description = "Also measure another build, DIR/bin/kaptan")
    private @Nullable Path baseline;

    @Option(
            names = "--sides",
            split = ",",
            description = "Measure only these of ${COMPLETION-CANDIDATES}")
    private List<Side> selected = List.of();

    /**
     * Returns the sides in the order of their declaration.
     *
     * @throws IllegalArgumentException if one of them cannot run
     */
    List<Side> sides() {
        var sides =
                Stream.of(Side.values())
                        .filter(side ->
                                selected.isEmpty()
                                        ? (side != Side.NATIVE || distribution != null)
                                                && (side != Side.BASELINE || baseline != null)
                                                && !side.isServices()
                                        : selected.contains(side))
                        .toList();
        for (var side : sides) {
            if (!Files.isExecutable(command(side))) {
                throw new IllegalArgumentException("cannot run " + command(side));
            }
        }
        return sides;
    }

    /** Leaves only Kaptan's sides, for a feature that Kubernetes lacks. */
    void omitKubernetes() {
        selected = sides().stream().filter(side -> side != Side.KUBERNETES).toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("Kubernetes does not have this feature");
        }
    }

    /** Returns the {@code kaptan} command of a side. Kubernetes gets its keys from the JVM form. */
    Path command(Side side) {
        return switch (side) {
            case JVM, SERVICES, SERVICES_ON_ETCD, KUBERNETES -> KaptanLauncher.LOCAL_SCRIPT;
            case NATIVE -> commandIn(distribution, "--native");
            case BASELINE -> commandIn(baseline, "--baseline");
        };
    }

    private static Path commandIn(@Nullable Path build, String option) {
        if (build == null) {
            throw new IllegalArgumentException("that side requires " + option + "=DIR");
        }
        return build.toAbsolutePath().resolve("bin/kaptan");
    }

    /** Returns the command that creates the keys. */
    Path issuer() {
        return command(sides().getFirst());
    }
}
