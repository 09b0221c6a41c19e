package dev.kaptan.cli.command.checks;

import dev.kaptan.api.engine.explain.TerminalSanitizer;
import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cluster.memory.RealNodes;
import dev.kaptan.exploration.OperatorExploration;
import dev.kaptan.exploration.judge.RunSettings;
import dev.kaptan.exploration.process.OperatorProgram;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.report.CheckResult;
import dev.kaptan.exploration.report.HtmlReport;
import dev.kaptan.exploration.report.PropertySuites;
import dev.kaptan.exploration.report.TextReport;
import dev.kaptan.helpers.UserException;
import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.observation.report.Baseline;
import dev.kaptan.service.DurableFiles;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.MonotonicClock;
import dev.kaptan.standalone.datadir.ClusterMetadata;
import dev.kaptan.standalone.platform.UserDirectories;
import dev.kaptan.standalone.run.EmbeddedNode;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Finds bugs in an operator that is any program. */
@Command(
        name = "explore",
        description = {
            "Find bugs in an operator, in any language. Runs it on new clusters in memory, with"
                    + " faults, edits and deletions.",
            "Exits with 0 without findings, with 2 with findings, and with 1 if the operator cannot"
                    + " be explored."
        },
        footer = {
            "  kaptan explore --install config/default --apply config/samples -- ./bin/manager",
            "  kaptan explore --crds crds.yaml --rbac rbac.yaml --test ./e2e.sh -- java -jar"
                    + " operator.jar"
        })
public final class ExploreCommand implements Callable<Integer> {

    private static final int FINDINGS = 2;
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_DEFAULT_JOBS = 16;
    private static final Path POD_TOKEN =
            Path.of("/var/run/secrets/kubernetes.io/serviceaccount/token");
    private static final String REPLAY = "--replay";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "COMMAND",
            description =
                    "The operator, after --. It gets KUBECONFIG; {kubeconfig} stands for that file,"
                        + " {certs} for the folder of its webhook certificate, and {args} for the"
                        + " arguments of its Deployment")
    private List<String> command = new ArrayList<>();

    @Mixin private ExploreManifestOptions files = new ExploreManifestOptions();

    @Option(
            names = "--webhook-cert-dir",
            paramLabel = "DIR",
            description =
                    "Write tls.crt and tls.key there (default: where controller-runtime looks)")
    private @Nullable Path certificateDirectory;

    @Option(
            names = "--test",
            paramLabel = "COMMAND",
            description = "Shell command that replaces the generated scenarios")
    private @Nullable String test;

    @Option(
            names = "--test-timeout",
            paramLabel = "DURATION",
            description = "How long that command may take (default ${DEFAULT-VALUE})")
    private String testTimeout = "5m";

    @Option(
            names = "--only",
            paramLabel = "PROPERTY",
            split = ",",
            description =
                    "Check only these of idle, cleans-up, level-triggered, uses-fields, heals,"
                        + " recovers, sees-every-edit, survives-faults, deterministic, permissions")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--skip",
            paramLabel = "PROPERTY",
            split = ",",
            description = "Do not check these")
    private List<String> skipped = new ArrayList<>();

    @Option(
            names = REPLAY,
            paramLabel = "CHECK",
            description = "Run only the check that a finding names")
    private @Nullable String replay;

    @Option(
            names = "--budget",
            paramLabel = "N",
            description = "Most checks of one property (default ${DEFAULT-VALUE})")
    private int budget = 200;

    @Option(
            names = "--edits",
            paramLabel = "N",
            description = "Most generated edits of the samples (default ${DEFAULT-VALUE})")
    private int edits = 6;

    @Option(
            names = "--time",
            paramLabel = "DURATION",
            description = "Stop after this long, and report the results so far")
    private @Nullable String time;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description =
                    "Most runs at once; more than twice the CPUs start only while those are idle"
                            + " (default: five times the CPUs, up to 16; 1 with --test)")
    private @Nullable Integer jobs;

    @Option(
            names = "--ignore",
            paramLabel = "KIND:PATH",
            description = "Do not compare a field, such as Secret:data.token")
    private List<String> ignored = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "Longest pause of the operator, such as a retry delay (default: 10s; 1m with"
                            + " real Pods)")
    private @Nullable String timeout;

    @Option(
            names = "--requeue-delay",
            paramLabel = "DURATION",
            description =
                    "Longest wait for a periodic sync, if a restart repairs a wrong state (default"
                            + " ${DEFAULT-VALUE})")
    private String requeueDelay = "1m";

    @Option(
            names = "--quiet-period",
            paramLabel = "DURATION",
            description =
                    "How long nothing may happen before a run ends (default ${DEFAULT-VALUE})")
    private String quietPeriod = "200ms";

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "Accept the findings that this file lists")
    private @Nullable Path baseline;

    @Option(names = "--update-baseline", description = "Write all findings to that file")
    private boolean updateBaseline;

    @Option(
            names = "--report-dir",
            paramLabel = "DIR",
            description = "Folder for report.html and junit.xml (default ${DEFAULT-VALUE})")
    private Path reports = Path.of("kaptan-explore");

    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "simulated, or embedded for real Pods on one node, which needs Linux and root"
                            + " (default ${DEFAULT-VALUE})")
    private String engine = ClusterMetadata.SIMULATED;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description =
                    "Simulated nodes; more are added if the samples' Pods need them (default"
                            + " ${DEFAULT-VALUE})")
    private int nodes = 1;

    @Option(
            names = "--disable",
            paramLabel = "NAME",
            split = ",",
            description = "Components or controllers that do not run, such as job-controller")
    private List<String> disabled = new ArrayList<>();

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "Kubernetes release whose API is served (default ${DEFAULT-VALUE})")
    private String version = KubernetesRelease.DEFAULT.toString();

    @Option(
            names = "--in-pod",
            description =
                    "Run although this is a Pod with a ServiceAccount token, which an operator"
                            + " might use instead of KUBECONFIG")
    private boolean inPod;

    /** On a signal, the JVM waits until the reports have the results so far. */
    @Override
    public Integer call() throws IOException, InterruptedException {
        var interrupted = new AtomicBoolean();
        try (var _ = new ExitDelay(REPORT_TIMEOUT, () -> interrupted.set(true));
                var node = realNode()) {
            return explore(node, interrupted::get);
        }
    }

    private @Nullable EmbeddedNode realNode() throws IOException, InterruptedException {
        if (engine.equals(ClusterMetadata.SIMULATED)) {
            return null;
        }
        if (!engine.equals(ClusterMetadata.EMBEDDED)) {
            throw new UserException("--engine must be simulated or embedded, not " + engine);
        }
        if (nodes != 1 || Objects.requireNonNullElse(jobs, 1) != 1) {
            throw new UserException(
                    "--engine embedded has one node and one run at a time: omit --nodes and"
                            + " --jobs");
        }
        return new EmbeddedNode(UserDirectories.cache().resolve("kaptan/explore"));
    }

    private int explore(@Nullable RealNodes node, BooleanSupplier interrupted)
            throws IOException, InterruptedException {
        var inputs = files.read();
        var exploration = exploration(inputs, node);
        var accepted =
                baseline == null || updateBaseline
                        ? Baseline.NONE
                        : Baseline.parse(FileLimit.MANIFEST.readString(baseline));
        var page = Files.createDirectories(reports).resolve("report.html");
        var xml = reports.resolve("junit.xml");
        Files.deleteIfExists(page);
        Files.deleteIfExists(xml);
        var out = spec.commandLine().getOut();
        out.println("Exploring " + shellWords(command) + ", first without faults");
        if (!inputs.leftOut().isEmpty()) {
            out.println(
                    TerminalSanitizer.of(
                            "  Not installed: " + String.join(", ", inputs.leftOut())));
        }
        out.flush();
        var progress =
                new ExploreProgress(
                        out, spec.commandLine().getErr(), accepted, new MonotonicClock());
        var report = exploration.run(progress, interrupted, accepted, this::replayCommand);
        write(page, HtmlReport.render(report));
        write(xml, PropertySuites.render(report));
        out.println(TextReport.render(report) + "\nReport: " + page);
        out.flush();
        if (updateBaseline
                && baseline != null
                && report.conclusive()
                && !interrupted.getAsBoolean()) {
            write(baseline, CheckResult.asBaseline(report.results()));
        } else if (!report.findings().isEmpty()) {
            return FINDINGS;
        }
        return report.conclusive() ? 0 : 1;
    }

    /** Replaces half a surrogate pair, in which a shortened value may end. */
    static void write(Path file, String text) throws IOException {
        DurableFiles.write(
                file,
                new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8),
                DurableFiles.Mode.READABLE);
    }

    private OperatorExploration exploration(
            ExploreManifestOptions.Inputs inputs, @Nullable RealNodes node) {

        if (updateBaseline
                && (baseline == null || replay != null || time != null || !only.isEmpty())) {
            throw new UserException(
                    "--update-baseline needs --baseline FILE, and all checks: leave out --replay,"
                            + " --only and --time");
        }
        requireNoPodToken(inPod);
        var properties =
                CheckSelection.properties(
                        only,
                        skipped,
                        test != null,
                        !inputs.manifests().roles().objects().isEmpty());
        // A test may use a database or a port of this host.
        int defaultJobs =
                test != null || node != null
                        ? 1
                        : Math.min(
                                5 * Runtime.getRuntime().availableProcessors(), MAX_DEFAULT_JOBS);
        return new OperatorExploration(
                new OperatorProgram(
                        command,
                        test,
                        GoDuration.parseNonNegative(testTimeout),
                        inputs.webhookPort(),
                        certificateDirectory,
                        Objects.requireNonNullElse(jobs, defaultJobs)),
                inputs.manifests(),
                new OperatorExploration.ClusterOptions(
                        KubernetesRelease.parse(version), nodes, disabled, node),
                new RunSettings(
                        GoDuration.parseNonNegative(quietPeriod),
                        GoDuration.parseNonNegative(
                                Objects.requireNonNullElse(timeout, node == null ? "10s" : "1m")),
                        GoDuration.parseNonNegative(requeueDelay),
                        ignoredFields()),
                new CheckSelection(
                        properties,
                        replay,
                        budget,
                        edits,
                        time == null ? null : GoDuration.parseNonNegative(time)));
    }

    /**
     * Refuses to run an operator that could find the credentials of this Pod, unless the user
     * allows it.
     */
    static void requireNoPodToken(boolean allowed) {
        if (!allowed && Files.isReadable(POD_TOKEN)) {
            throw new UserException(
                    "the operator could reach the cluster that runs this Pod; set"
                            + " automountServiceAccountToken: false, or pass --in-pod");
        }
    }

    private Map<String, List<String>> ignoredFields() {
        var paths = new HashMap<String, List<String>>();
        for (var each : ignored) {
            var parts = each.split(":", 2);
            if (parts.length < 2) {
                throw new UserException(
                        "--ignore takes KIND:PATH, such as Secret:data.token, not " + each);
            }
            paths.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
        }
        return paths;
    }

    /** Returns this command line for one check. */
    private String replayCommand(String check) {
        var words = new ArrayList<>(List.of("kaptan", spec.name()));
        for (var option :
                new LinkedHashSet<>(spec.commandLine().getParseResult().matchedOptions())) {
            if (!Set.of(
                            REPLAY,
                            "--only",
                            "--skip",
                            "--budget",
                            "--time",
                            "--baseline",
                            "--update-baseline")
                    .contains(option.longestName())) {
                if (option.typeInfo().isBoolean()) {
                    words.add(option.longestName());
                    continue;
                }
                option.originalStringValues()
                        .forEach(value -> words.addAll(List.of(option.longestName(), value)));
            }
        }
        words.addAll(List.of(REPLAY, check, "--"));
        words.addAll(command);
        return shellWords(words);
    }

    private static String shellWords(List<String> words) {
        return words.stream().map(ShellQuoting::quote).collect(Collectors.joining(" "));
    }
}
