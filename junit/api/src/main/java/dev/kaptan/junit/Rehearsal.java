package dev.kaptan.junit;

import dev.kaptan.junit.internal.IsolatedRuntime;
import dev.kaptan.junit.internal.RehearsalSettings;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds what an upgrade breaks, as {@code kaptan rehearse} does. It starts its own cluster, and
 * runs the {@code helm} or {@code kubectl} on the PATH. Not thread-safe.
 *
 * <pre>
 * &#64;Test
 * void theUpgradeIsSafe() {
 *     Rehearsal.upgrade("releases/app-1.0.0.tgz", "charts/app").assertSafe();
 * }
 * </pre>
 *
 * <p>A version is the path of a chart, a kustomization or manifests, or a reference to a chart.
 * Paths are relative to the working directory.
 */
public final class Rehearsal {

    private final List<String> versions;
    private final List<Path> values = new ArrayList<>();
    private final List<String> assignments = new ArrayList<>();
    private final List<String> options = new ArrayList<>();
    private final List<Path> setup = new ArrayList<>();
    private final List<String> kubernetesVersions = new ArrayList<>();
    private String release = "app";
    private String namespace = "default";
    private boolean rollback;
    private @Nullable Path baseline;

    private Rehearsal(String... versions) {
        this.versions = List.of(versions);
    }

    /** Returns the rehearsal of an upgrade. */
    public static Rehearsal upgrade(String oldVersion, String newVersion) {
        return new Rehearsal(oldVersion, newVersion);
    }

    /** Returns the rehearsal of an install. */
    public static Rehearsal install(String version) {
        return new Rehearsal(version);
    }

    /** Sets the name of the Helm release. The default is {@code app}. */
    public Rehearsal release(String name) {
        release = name;
        return this;
    }

    /** Sets the namespace of the release, and of objects without one. */
    public Rehearsal namespace(String name) {
        namespace = name;
        return this;
    }

    /** Adds a values file for both charts. */
    public Rehearsal values(Path file) {
        values.add(file);
        return this;
    }

    /** Sets a value for both charts, as Helm's {@code --set} does. */
    public Rehearsal set(String key, String value) {
        assignments.add(key + "=" + value);
        return this;
    }

    /** Adds options of {@code helm upgrade}, or of {@code kubectl apply} if there is no chart. */
    public Rehearsal options(String... arguments) {
        options.addAll(List.of(arguments));
        return this;
    }

    /** Adds a file or directory with objects that exist before the old version. */
    public Rehearsal setup(Path manifests) {
        setup.add(manifests);
        return this;
    }

    /** Rehearses on each of these releases, such as {@code 1.34}, instead of the latest. */
    public Rehearsal kubernetesVersions(String... releases) {
        kubernetesVersions.addAll(List.of(releases));
        return this;
    }

    /** Rehearses the way back too. */
    public Rehearsal withRollback() {
        rollback = true;
        return this;
    }

    /** Accepts the findings in a file of {@code kaptan rehearse --update-baseline}. */
    public Rehearsal baseline(Path file) {
        baseline = file;
        return this;
    }

    /**
     * Runs the rehearsal. Warnings do not fail it.
     *
     * @throws AssertionError with the report, if there are findings or a change was left out
     * @throws IllegalArgumentException if it cannot judge, as when a chart does not render
     */
    public void assertSafe() {
        var tool = new RehearsalSettings.Tool(release, namespace, values, assignments, options);
        String report;
        try {
            report =
                    IsolatedRuntime.provider()
                            .rehearse(
                                    new RehearsalSettings(
                                            versions,
                                            tool,
                                            setup,
                                            kubernetesVersions,
                                            rollback,
                                            baseline));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the rehearsal was interrupted", e);
        }
        if (report != null) {
            throw new AssertionError(report);
        }
    }
}
