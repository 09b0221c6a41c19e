package dev.kaptan.cli.command;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.exploration.OperatorExploration;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.process.OperatorProgram;
import dev.kaptan.exploration.property.CheckResult;
import dev.kaptan.exploration.property.CheckSelection;
import dev.kaptan.exploration.property.Property;
import dev.kaptan.exploration.report.Baseline;
import dev.kaptan.exploration.report.ExplorationReport;
import dev.kaptan.exploration.report.HtmlReport;
import dev.kaptan.exploration.report.JunitXmlReport;
import dev.kaptan.exploration.report.TextReport;
import dev.kaptan.exploration.run.RunSettings;
import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.helpers.time.GoDuration;
import dev.kaptan.service.DurableFiles;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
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
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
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
            "  kaptan explore --crds config/crd --apply config/samples -- ./bin/manager",
            "  kaptan explore --crds crds.yaml --rbac rbac.yaml --test ./e2e.sh -- java -jar"
                    + " operator.jar"
        })
final class ExploreCommand implements Callable<Integer> {

    private static final int FINDINGS = 2;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(15);
    private static final Path POD_TOKEN =
            Path.of("/var/run/secrets/kubernetes.io/serviceaccount/token");
    private static final String REPLAY = "--replay";

    @Spec private CommandSpec spec = CommandSpec.create();

    @Parameters(
            paramLabel = "COMMAND",
            description =
                    "The operator, after --. It gets KUBECONFIG; {kubeconfig} stands for that file,"
                            + " and {certs} for the folder of its webhook certificate")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--crds",
            paramLabel = "PATH",
            arity = "1..*",
            description = "File or folder with CRDs")
    private List<Path> crds = new ArrayList<>();

    @Option(
            names = "--apply",
            paramLabel = "PATH",
            arity = "1..*",
            description = "Samples that the scenarios create, edit and delete")
    private List<Path> samples = new ArrayList<>();

    @Option(
            names = "--setup",
            paramLabel = "PATH",
            arity = "1..*",
            description = "Objects that exist before the operator starts")
    private List<Path> setup = new ArrayList<>();

    @Option(
            names = "--rbac",
            paramLabel = "PATH",
            arity = "1..*",
            description = "The operator's roles and bindings (default: it is an administrator)")
    private List<Path> rbac = new ArrayList<>();

    @Option(
            names = "--webhooks",
            paramLabel = "PATH",
            arity = "1..*",
            description = "The operator's webhook configurations")
    private List<Path> webhooks = new ArrayList<>();

    @Option(
            names = "--webhook-port",
            paramLabel = "PORT",
            description = "Where the operator serves them (default ${DEFAULT-VALUE})")
    private int webhookPort = 9443;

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
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description =
                    "Namespace of the operator, and of objects without one (default: the first"
                            + " sample's, or explore)")
    private @Nullable String namespace;

    @Option(
            names = "--only",
            paramLabel = "PROPERTY",
            split = ",",
            description =
                    "Check only these of idle, cleans-up, level-triggered, heals, sees-every-edit,"
                            + " survives-faults, deterministic, permissions")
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
            description = "Most edits of the samples (default ${DEFAULT-VALUE})")
    private int edits = 6;

    @Option(
            names = "--ignore",
            paramLabel = "KIND:PATH",
            description = "Do not compare a field, such as Secret:data.token")
    private List<String> ignored = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "Longest pause of the operator, such as a retry delay (default"
                            + " ${DEFAULT-VALUE})")
    private String timeout = "10s";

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
            names = "--nodes",
            paramLabel = "N",
            description = "Simulated nodes (default ${DEFAULT-VALUE})")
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

    private long reportedAt = System.nanoTime();

    @Override
    public Integer call() throws IOException {
        var exploration = exploration();
        var accepted =
                baseline == null || updateBaseline
                        ? Baseline.NONE
                        : Baseline.parse(Files.readString(baseline));
        var page = Files.createDirectories(reports).resolve("report.html");
        var xml = reports.resolve("junit.xml");
        Files.deleteIfExists(page);
        Files.deleteIfExists(xml);
        var out = spec.commandLine().getOut();
        out.println("Exploring " + shellWords(command) + ", first without faults");
        out.flush();
        var report = exploration.run(this::showProgress, accepted, this::replayCommand);
        out.println(TextReport.render(report) + "\nReport: " + page);
        out.flush();
        write(page, HtmlReport.render(report));
        write(xml, JunitXmlReport.render(report));
        if (updateBaseline && baseline != null) {
            write(baseline, Baseline.render(report.results()));
        }
        return updateBaseline || report.findings().isEmpty() ? 0 : FINDINGS;
    }

    /** Replaces half a surrogate pair, in which a shortened value may end. */
    private static void write(Path file, String text) throws IOException {
        DurableFiles.write(
                file,
                new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8),
                DurableFiles.Mode.READABLE);
    }

    private OperatorExploration exploration() throws IOException {
        if (samples.isEmpty() && test == null) {
            throw new IllegalArgumentException(
                    "there is nothing to explore: give samples with --apply, or a command with"
                            + " --test");
        }
        if (updateBaseline && (baseline == null || replay != null || !only.isEmpty())) {
            throw new IllegalArgumentException(
                    "--update-baseline needs --baseline FILE, and all checks: leave out --replay"
                            + " and --only");
        }
        if (!inPod && Files.isReadable(POD_TOKEN)) {
            throw new IllegalArgumentException(
                    "the operator could reach the cluster that runs this Pod; set"
                            + " automountServiceAccountToken: false, or pass --in-pod");
        }
        var properties = EnumSet.allOf(Property.class);
        if (!only.isEmpty()) {
            var wanted = only.stream().map(Property::of).toList();
            wanted.forEach(this::requireCheckable);
            properties.removeIf(each -> each != Property.DETERMINISTIC && !wanted.contains(each));
        }
        skipped.stream().map(Property::of).forEach(properties::remove);
        return new OperatorExploration(
                new OperatorProgram(
                        command,
                        test,
                        GoDuration.parseNonNegative(testTimeout),
                        webhookPort,
                        certificateDirectory),
                OperatorManifests.read(
                        new OperatorManifests.Sources(
                                crds, setup, samples, rbac, webhooks, namespace)),
                new OperatorExploration.ClusterOptions(
                        KubernetesRelease.parse(version), nodes, disabled),
                new RunSettings(
                        GoDuration.parseNonNegative(quietPeriod),
                        GoDuration.parseNonNegative(timeout),
                        ignoredFields()),
                new CheckSelection(properties, replay, budget, edits));
    }

    private void requireCheckable(Property property) {
        if (property == Property.PERMISSIONS && rbac.isEmpty()) {
            throw new IllegalArgumentException("checking permissions needs --rbac");
        }
        if (test != null && property.needsSamples()) {
            throw new IllegalArgumentException(
                    "checking %s needs the generated scenarios, which --test replaces"
                            .formatted(property.id()));
        }
    }

    private Map<String, List<String>> ignoredFields() {
        var paths = new HashMap<String, List<String>>();
        for (var each : ignored) {
            var parts = each.split(":", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException(
                        "--ignore takes KIND:PATH, such as Secret:data.token, not " + each);
            }
            paths.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
        }
        return paths;
    }

    private void showProgress(Property property, List<CheckResult> done, int total) {
        boolean finished = done.size() == total;
        if (finished || System.nanoTime() - reportedAt > PROGRESS_INTERVAL.toNanos()) {
            reportedAt = System.nanoTime();
            var out = finished ? spec.commandLine().getOut() : spec.commandLine().getErr();
            out.printf(
                    "  %-17s%s%n",
                    property.title(),
                    finished
                            ? ExplorationReport.counts(done)
                            : done.size() + " of " + total + " ...");
            out.flush();
        }
    }

    /** Returns this command line for one check. */
    private String replayCommand(String check) {
        var words = new ArrayList<>(List.of("kaptan", spec.name()));
        for (var option :
                new LinkedHashSet<>(spec.commandLine().getParseResult().matchedOptions())) {
            if (!Set.of(REPLAY, "--only", "--skip", "--budget", "--baseline", "--update-baseline")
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
