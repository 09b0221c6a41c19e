package dev.kaptan.cli.command.checks;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.exploration.manifest.ManifestFiles;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.linux.Enclosure;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.rehearsal.OperatorUpgrade;
import dev.kaptan.rehearsal.UpgradeRehearsal;
import dev.kaptan.rehearsal.report.RehearsalRenderer;
import dev.kaptan.rehearsal.report.RehearsalReport;
import dev.kaptan.rehearsal.tool.ToolSettings;
import dev.kaptan.service.FileLimit;
import dev.kaptan.standalone.supervisor.install.CacheTrainer;
import dev.kaptan.standalone.supervisor.install.Installation;
import dev.kaptan.standalone.supervisor.install.StartupCache;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Finds what an upgrade breaks. */
@Command(
        name = "rehearse",
        description = {
            "Find what an upgrade breaks, without a cluster. Installs the old version on a cluster"
                    + " in memory with your helm or kubectl, and upgrades it.",
            "Exits with 0 without findings, with 2 with findings, and with 1 if a change was"
                    + " left out or cannot be judged."
        },
        footer = {
            "  kaptan rehearse app-1.0.0.tgz charts/app --values production.yaml",
            "  kaptan rehearse --since origin/main charts/app -- --server-side=false",
            "  kaptan rehearse --since origin/main .",
            "  kaptan rehearse --from cluster.yaml overlays/production"
        })
public final class RehearseCommand implements Callable<Integer> {

    private static final int FINDINGS = 2;
    private static final Map<String, Function<RehearsalReport, String>> FORMATS =
            Map.of(
                    "report.html",
                    RehearsalRenderer::html,
                    "report.md",
                    RehearsalRenderer::markdown,
                    "junit.xml",
                    RehearsalRenderer::junitXml);
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(10);

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "VERSION",
            description =
                    "The old and the new version, or only the new one. Each is a chart (a folder,"
                            + " an archive or REPO/NAME@VERSION), a kustomization, manifests, or a"
                            + " repository of Flux or Argo CD. Options for helm upgrade or kubectl"
                            + " apply follow after --")
    private List<String> arguments = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "REVISION",
            description = "Take the old version from this Git revision")
    private @Nullable String since;

    @Option(
            names = "--release",
            paramLabel = "NAME",
            description = "Name of the Helm release (default ${DEFAULT-VALUE})")
    private String release = "app";

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description = "Namespace of the release, and of objects without one (default: default)")
    private String namespace = "default";

    @Option(
            names = {"-f", "--values"},
            paramLabel = "FILE",
            description = "Values for both charts")
    private List<Path> values = new ArrayList<>();

    @Option(
            names = "--old-values",
            paramLabel = "FILE",
            description = "Values for the old chart only")
    private List<Path> oldValues = new ArrayList<>();

    @Option(
            names = "--new-values",
            paramLabel = "FILE",
            description = "Values for the new chart only")
    private List<Path> newValues = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A value for both charts")
    private List<String> assignments = new ArrayList<>();

    @Option(
            names = "--setup",
            paramLabel = "PATH",
            description =
                    "Objects that exist before the old version, such as CRDs, Secrets or Nodes")
    private List<Path> setup = new ArrayList<>();

    @Option(
            names = "--from",
            paramLabel = "FILE",
            description =
                    "Start from a copy of your cluster: an exported snapshot, or the output of"
                            + " kubectl get -o yaml --show-managed-fields")
    private @Nullable Path from;

    @Option(names = "--rollback", description = "Rehearse the way back too")
    private boolean rollback;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            split = ",",
            description = "Kubernetes releases to rehearse on (default: the latest)")
    private List<String> releases = new ArrayList<>();

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "Simulated nodes, unless --setup or --from has Nodes (default"
                            + " ${DEFAULT-VALUE})")
    private int nodes = 1;

    @Mixin private final RealPodOptions pods = new RealPodOptions();

    @Option(
            names = "--old-operator",
            paramLabel = "COMMAND",
            description =
                    "Shell command that runs the old version of an operator. It gets KUBECONFIG")
    private @Nullable String oldOperator;

    @Option(
            names = "--new-operator",
            paramLabel = "COMMAND",
            description = "The same for the new version")
    private @Nullable String newOperator;

    @Option(
            names = "--apply",
            paramLabel = "PATH",
            description = "Samples that the old operator reconciles first")
    private List<Path> samples = new ArrayList<>();

    @Option(
            names = "--quiet-period",
            paramLabel = "DURATION",
            description =
                    "How long an operator must be silent to count as finished (default"
                            + " ${DEFAULT-VALUE})")
    private String quietPeriod = "2s";

    @Option(
            names = "--in-pod",
            description =
                    "Run operators although this is a Pod with a ServiceAccount token, which they"
                            + " might use instead of KUBECONFIG")
    private boolean inPod;

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "Accept the findings that this file lists")
    private @Nullable Path baseline;

    @Option(
            names = "--fail-on",
            paramLabel = "VERDICT",
            split = ",",
            description = "Also fail for the warnings with these verdicts, or with warning for all")
    private List<String> failOn = new ArrayList<>();

    @Option(names = "--update-baseline", description = "Write all findings to that file")
    private boolean updateBaseline;

    @Option(
            names = "--report-dir",
            paramLabel = "DIR",
            description = "Write report.html, report.md and junit.xml to this folder")
    private @Nullable Path reports;

    @Option(
            names = "--helm",
            paramLabel = "FILE",
            description = "The helm program (default: on the PATH)")
    private String helm = "helm";

    @Option(
            names = "--kubectl",
            paramLabel = "FILE",
            description = "The kubectl program (default: on the PATH)")
    private String kubectl = "kubectl";

    /** On a signal, the JVM waits until the temporary files are deleted, which may hold Secrets. */
    @Override
    public Integer call() throws IOException {
        try (var _ = new ExitDelay(CLEANUP_TIMEOUT, Thread.currentThread()::interrupt)) {
            int code = rehearse();
            if (!Enclosure.isEntered()) {
                new CacheTrainer(Installation.current())
                        .startInBackground(
                                List.of(
                                        pods.needsEnclosure()
                                                ? StartupCache.CLUSTER
                                                : StartupCache.REHEARSAL));
            }
            return code;
        } catch (InterruptedException stopped) {
            return 1;
        }
    }

    private int rehearse() throws IOException, InterruptedException {
        if (updateBaseline && baseline == null) {
            throw new UserException("--update-baseline needs --baseline FILE");
        }
        var directory = reports;
        if (directory != null) {
            for (var name : FORMATS.keySet()) {
                Files.deleteIfExists(Files.createDirectories(directory).resolve(name));
            }
        }
        RehearsalReport report;
        try {
            var accepted =
                    baseline == null || updateBaseline
                            ? Baseline.NONE
                            : Baseline.parse(FileLimit.MANIFEST.readString(baseline));
            var policy = RehearsalReport.Policy.of(accepted, failOn);
            var rehearsal = rehearsal();
            if (pods.needsEnclosure()) {
                int code =
                        pods.enclose(spec.root().commandLine().getParseResult().originalArgs())
                                .run(spec.commandLine().getErr()::println);
                return code == 0 || code == FINDINGS ? code : 1;
            }
            report = rehearsal.run(policy, pods.start());
        } catch (IOException | IllegalArgumentException failure) {
            write(
                    RehearsalReport.ofFailure(
                            failure instanceof IOException
                                    ? failure.toString()
                                    : String.valueOf(failure.getMessage())));
            throw failure;
        }
        var out = spec.commandLine().getOut();
        out.println(RehearsalRenderer.text(report));
        out.flush();
        write(report);
        if (updateBaseline && baseline != null) {
            ExploreCommand.write(baseline, report.asBaseline());
            return report.leftOut().isEmpty() ? 0 : 1;
        }
        return switch (report.outcome()) {
            case SAFE -> 0;
            case INCOMPLETE -> 1;
            case BROKEN -> FINDINGS;
        };
    }

    private void write(RehearsalReport report) throws IOException {
        var directory = reports;
        if (directory != null) {
            for (var format : FORMATS.entrySet()) {
                ExploreCommand.write(
                        directory.resolve(format.getKey()), format.getValue().apply(report));
            }
        }
    }

    private UpgradeRehearsal rehearsal() throws IOException {
        var original = spec.commandLine().getParseResult().originalArgs();
        int separator = original.indexOf("--");
        int versions =
                Math.max(
                        0,
                        arguments.size() - (separator < 0 ? 0 : original.size() - separator - 1));
        return new UpgradeRehearsal(
                new UpgradeRehearsal.Versions(
                        arguments.subList(0, versions), since, oldValues, newValues),
                new ToolSettings(
                        helm,
                        kubectl,
                        release,
                        namespace,
                        values,
                        assignments,
                        arguments.subList(versions, arguments.size())),
                new UpgradeRehearsal.ClusterOptions(
                        releases.isEmpty()
                                ? List.of(KubernetesRelease.DEFAULT)
                                : releases.stream().map(KubernetesRelease::parse).toList(),
                        nodes,
                        from,
                        setup),
                operator(),
                rollback);
    }

    private @Nullable OperatorUpgrade operator() throws IOException {
        if (oldOperator == null && newOperator == null && samples.isEmpty()) {
            return null;
        }
        if (oldOperator == null
                || newOperator == null
                || (samples.isEmpty() && from == null && setup.isEmpty() && arguments.isEmpty())) {
            throw new UserException(
                    "an operator's upgrade needs --old-operator, --new-operator, and samples in"
                            + " --apply");
        }
        ExploreCommand.requireNoPodToken(inPod);
        return new OperatorUpgrade(
                oldOperator,
                newOperator,
                ManifestFiles.read(samples),
                GoDuration.parseNonNegative(quietPeriod));
    }
}
