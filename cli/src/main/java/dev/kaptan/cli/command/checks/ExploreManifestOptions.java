package dev.kaptan.cli.command.checks;

import dev.kaptan.exploration.manifest.ManifestFiles;
import dev.kaptan.exploration.manifest.OperatorManifests;
import dev.kaptan.exploration.manifest.OperatorRelease;
import dev.kaptan.helpers.UserException;
import dev.kaptan.observation.manifest.Manifest;
import dev.kaptan.service.FileLimit;
import dev.kaptan.service.Program;
import dev.kaptan.standalone.platform.ExternalPrograms;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The options of {@code kaptan explore} that describe the operator and its samples. */
final class ExploreManifestOptions {
    private static final int DEFAULT_WEBHOOK_PORT = 9443;

    @Option(
            names = "--install",
            paramLabel = "PATH",
            description =
                    "All manifests of the operator: a file, a folder, or a kustomization, which"
                            + " kubectl renders. It stands for --crds, --deployment, --rbac and"
                            + " --webhooks")
    private @Nullable Path install;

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
            names = "--then",
            paramLabel = "PATH",
            description = "Later versions of the samples; repeat it for a sequence of edits")
    private List<Path> sequence = new ArrayList<>();

    @Option(
            names = "--deployment",
            paramLabel = "PATH",
            arity = "1..*",
            description =
                    "The operator's Deployment, from which it gets arguments, variables, a"
                            + " namespace and a Pod")
    private List<Path> deployment = new ArrayList<>();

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
            description =
                    "Where the operator serves them (default: the port that --install has, or"
                            + " 9443)")
    private @Nullable Integer webhookPort;

    @Option(
            names = {"-n", "--namespace"},
            paramLabel = "NAME",
            description =
                    "Namespace of the operator, and of objects without one (default: the"
                            + " Deployment's, the first sample's, or explore)")
    private @Nullable String namespace;

    /**
     * The content of the files.
     *
     * @param leftOut what {@code --install} has that no cluster will get
     */
    record Inputs(OperatorManifests manifests, int webhookPort, List<String> leftOut) {}

    /**
     * @throws UserException if a manifest is malformed, or an option lacks its kind
     */
    Inputs read() throws IOException, InterruptedException {
        var later = new ArrayList<List<Manifest>>();
        for (var each : sequence) {
            later.add(read("--then", List.of(each)));
        }
        var given =
                new OperatorManifests.Sources(
                        read("--crds", crds),
                        ManifestFiles.read(setup),
                        read("--apply", samples),
                        later,
                        read("--rbac", rbac),
                        read("--webhooks", webhooks),
                        read("--deployment", deployment),
                        namespace);
        if (install == null) {
            return new Inputs(
                    OperatorManifests.of(given),
                    Objects.requireNonNullElse(webhookPort, DEFAULT_WEBHOOK_PORT),
                    List.of());
        }
        var release = new OperatorRelease(readRelease(install), given);
        return new Inputs(
                OperatorManifests.of(release.sources()),
                Objects.requireNonNullElse(
                        webhookPort, release.webhookPort().orElse(DEFAULT_WEBHOOK_PORT)),
                release.leftOut());
    }

    /**
     * Some Kubebuilder projects leave their CRDs to {@code make install}, which has its own folder.
     */
    private List<Manifest> readRelease(Path path) throws IOException, InterruptedException {
        var objects =
                new ArrayList<>(
                        ManifestFiles.isKustomization(path)
                                ? render(path)
                                : read("--install", List.of(path)));
        var beside = path.toAbsolutePath().normalize().resolveSibling("crd");
        if (crds.isEmpty()
                && objects.stream()
                        .noneMatch(each -> each.kind().equals("CustomResourceDefinition"))
                && ManifestFiles.isKustomization(beside)) {
            objects.addAll(render(beside));
        }
        return objects;
    }

    private static List<Manifest> read(String option, List<Path> paths) throws IOException {
        var found = ManifestFiles.read(paths);
        if (found.isEmpty() && !paths.isEmpty()) {
            throw new UserException(option + " has no objects");
        }
        return found;
    }

    /** An operator may know its objects by the names that they have after all transformations. */
    private static List<Manifest> render(Path kustomization)
            throws IOException, InterruptedException {
        if (!ExternalPrograms.isInstalled("kubectl")) {
            throw new UserException(
                    "rendering %s needs kubectl on the PATH; or give --install the output of kustomize build"
                            .formatted(kustomization));
        }
        var file = Files.createTempFile("kaptan-install-", ".yaml");
        try {
            var result =
                    Program.of(
                                    "kubectl",
                                    "kustomize",
                                    "--output=" + file,
                                    "--",
                                    kustomization.toString())
                            .await();
            if (!result.succeeded()) {
                throw new UserException(
                        kustomization + " does not render: " + result.output().strip());
            }
            return ManifestFiles.parse(
                    kustomization.toString(), FileLimit.MANIFEST.readString(file));
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
