package dev.kaptan.cli.command;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.cli.envtest.EnvtestAssets;
import dev.kaptan.standalone.install.Installation;
import dev.kaptan.standalone.platform.UserDirectories;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Creates the folder for {@code KUBEBUILDER_ASSETS}, and prints its path. */
@Command(
        name = "envtest",
        description = {
            "Print a folder whose etcd and kube-apiserver start Kaptan in memory, for envtest and"
                    + " kube-api-test.",
            "With KAPTAN_ENVTEST_CONTROLLERS=true, the tests also get controllers and simulated"
                    + " Pods."
        },
        footer = {
            "  KUBEBUILDER_ASSETS=$(kaptan envtest) go test ./...",
            "  kaptan envtest --directory ~/.kubeapitest"
        })
final class EnvtestCommand implements Callable<Integer> {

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
        System.out.println(
                new EnvtestAssets(Installation.current(), KubernetesRelease.parse(version))
                        .write(root));
        return 0;
    }
}
