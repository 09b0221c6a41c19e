package dev.kaptan.cli.command.checks;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.envtest.EnvtestAssets;
import dev.kaptan.cli.envtest.VersionSelector;
import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.standalone.platform.UserDirectories;
import dev.kaptan.standalone.supervisor.install.Installation;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;

/** Creates the folder for {@code KUBEBUILDER_ASSETS}, and prints its path. */
@Command(
        name = "envtest",
        description = {
            "Print a folder whose etcd and kube-apiserver start Kaptan in memory, for envtest and"
                    + " kube-api-test.",
            "It also takes the arguments of setup-envtest. With KAPTAN_ENVTEST_CONTROLLERS=true,"
                    + " the tests get garbage collection and namespace deletion."
        },
        footer = {
            "  KUBEBUILDER_ASSETS=$(kaptan envtest) go test ./...",
            "  make test ENVTEST=$(kaptan envtest)/setup-envtest",
            "  kaptan envtest use 1.34.x -p env",
            "  kaptan envtest --directory ~/.kubeapitest"
        })
public final class EnvtestCommand implements Callable<Integer> {

    private enum Action {
        USE
    }

    private enum Format {
        PATH,
        ENV,
        OVERVIEW
    }

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "use",
            description = "As in setup-envtest")
    private Action action = Action.USE;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "VERSION",
            description = "Such as 1.34, 1.34.x or latest; the nearest supported release is served")
    private @Nullable String selector;

    @Option(
            names = {"-p", "--print"},
            paramLabel = "FORMAT",
            description = "path (default), env or overview")
    private Format format = Format.PATH;

    /**
     * Options of setup-envtest about its downloads. Its {@code --bin-dir} is never written to,
     * because it would later take these programs for the ones that it has downloaded.
     */
    @Option(
            names = {"--bin-dir", "--os", "--arch", "--index", "--remote-bucket", "-v", "--v"},
            hidden = true)
    private List<String> ignoredValues = List.of();

    @Option(
            names = {
                "-i",
                "--installed-only",
                "--use-env",
                "--force",
                "--verify",
                "--use-deprecated-gcs"
            },
            arity = "0..1",
            hidden = true)
    private boolean ignoredSwitch;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description =
                    "Create the folder below DIR/k8s (default: kaptan/envtest in the user's cache"
                            + " folder)")
    private @Nullable Path directory;

    @Option(
            names = "--kubernetes-version",
            paramLabel = "VERSION",
            description = "Kubernetes release whose API is served (default ${DEFAULT-VALUE})")
    private String version = KubernetesRelease.DEFAULT.toString();

    @Override
    public Integer call() throws IOException {
        var root =
                directory == null ? UserDirectories.cache().resolve("kaptan/envtest") : directory;
        var release =
                selector == null
                        ? KubernetesRelease.parse(version)
                        : VersionSelector.select(selector, System.err::println);
        var folder = new EnvtestAssets(Installation.current(), release).write(root).toString();
        System.out.println(
                switch (format) {
                    case PATH -> folder;
                    case ENV -> "export KUBEBUILDER_ASSETS=" + ShellQuoting.alwaysQuote(folder);
                    case OVERVIEW -> "Version: " + release.gitVersion() + "\nPath: " + folder;
                });
        return 0;
    }
}
