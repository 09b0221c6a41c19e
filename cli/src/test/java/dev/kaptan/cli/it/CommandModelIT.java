package dev.kaptan.cli.it;

import dev.kaptan.testing.ExternalCommand;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Tests that no sequence of commands loses data, even if they are killed or find a stale file.
 * testing/README.md describes the properties {@code kaptan.model.*}.
 */
@Tag("nightly")
@EnabledIf("dev.kaptan.cli.it.ControlPlaneIT#canSimulateHosts")
class CommandModelIT {

    /** What runs without properties. Each sequence has lost data in an earlier version. */
    private static final String REGRESSIONS =
            """
            create:3 crash:supervisor nodes:fewer store:snapshot nodes:fewer
            create:init join:control-plane rotate:forget rotate:keys:stale:0
            create:1 save:running backup:running load:running load:stopped:killall:9 restore:in-place restore:other-host
            """;

    @TempDir Path scratch;

    @TestFactory
    Stream<DynamicTest> noSequenceLosesData() {
        var seeds = System.getProperty("kaptan.model.seeds");
        if (seeds == null) {
            return Stream.of(System.getProperty("kaptan.model.steps", REGRESSIONS).split("[\n;]"))
                    .map(steps -> test("steps", CommandStep.parse(steps)));
        }
        var range = Stream.of(seeds.split("-")).map(Long::parseLong).toList();
        int length = Integer.getInteger("kaptan.model.length", 6);
        return LongStream.rangeClosed(range.getFirst(), range.getLast())
                .mapToObj(seed -> test("seed " + seed, CommandStep.generate(seed, length)));
    }

    private DynamicTest test(String origin, List<CommandStep> steps) {
        var name =
                origin
                        + ": "
                        + steps.stream()
                                .map(CommandStep::toString)
                                .collect(Collectors.joining(" "));
        return DynamicTest.dynamicTest(
                name,
                () -> {
                    System.out.println(name);
                    var settings =
                            new CommandSequence.Settings(
                                    System.getProperty("kaptan.model.engine", "simulated"),
                                    CommandStep.Action.UPGRADE.isIn(steps)
                                            ? previousBuild()
                                            : LaunchedCluster.DIST,
                                    System.getProperty("kaptan.model.previous") != null);
                    var directory =
                            Files.createDirectory(
                                    scratch.resolve(
                                            Integer.toString(scratch.toFile().list().length)));
                    try (var site = new ModelSite(directory)) {
                        try {
                            new CommandSequence(site, settings, steps).run();
                        } catch (Exception | AssertionError e) {
                            throw new AssertionError(name + "\n" + e + site.logs(), e);
                        }
                    }
                });
    }

    /** Without an earlier release, an upgrade changes only where the build is installed. */
    private Path previousBuild() {
        var release = System.getProperty("kaptan.model.previous");
        if (release != null) {
            return Path.of(release).toAbsolutePath();
        }
        var copy = scratch.resolve("previous");
        if (!Files.exists(copy)) {
            // With its timestamps, so that the copy's AOT cache stays current.
            ExternalCommand.of("cp", "-a", LaunchedCluster.DIST.toString(), copy.toString())
                    .run(ModelHost.TIMEOUT)
                    .orThrow();
        }
        return copy;
    }
}
