package dev.kaptan.cli.command.use;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.UserException;
import dev.kaptan.standalone.platform.ExternalPrograms;
import dev.kaptan.standalone.supervisor.ClusterHandle;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;

/** Runs the user's kubectl against a cluster. */
@Command(
        name = "kubectl",
        description = {
            "Run your kubectl against a cluster.",
            "--name and --data-dir must come first; all other arguments go to kubectl."
        },
        footer = {
            "  kaptan kubectl get pods -A",
            "  kaptan kubectl --name staging apply -f app.yaml"
        })
public final class KubectlCommand implements Callable<Integer> {

    private static final String NAME = "--name";
    private static final String DATA_DIR = "--data-dir";

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Parameters(paramLabel = "ARGUMENT", description = "Arguments of kubectl")
    private List<String> arguments = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return run(selector.cluster(), arguments);
    }

    /** Runs the command without picocli, and returns the exit code of kubectl. */
    public static int run(List<String> arguments) throws IOException, InterruptedException {
        var rest = new ArrayDeque<>(arguments);
        var options = new HashMap<String, String>();
        while (!rest.isEmpty()
                && List.of(NAME, DATA_DIR).contains(rest.getFirst().split("=", 2)[0])) {
            var option = rest.removeFirst().split("=", 2);
            if (option.length == 1 && rest.isEmpty()) {
                throw new UserException(option[0] + " requires a value");
            }
            options.put(option[0], option.length == 2 ? option[1] : rest.removeFirst());
        }
        var directory = options.get(DATA_DIR);
        return run(
                ClusterSelectionOptions.select(
                        options.get(NAME), directory == null ? null : Path.of(directory)),
                List.copyOf(rest));
    }

    private static int run(ClusterHandle cluster, List<String> arguments)
            throws IOException, InterruptedException {
        cluster.requireNotPaused();
        var kubeconfig = cluster.require(cluster.layout().kubeconfig());
        if (!ExternalPrograms.isInstalled("kubectl")) {
            throw new UserException(
                    "kubectl is not installed: see https://kubernetes.io/docs/tasks/tools/");
        }
        var command = new ProcessBuilder("kubectl");
        command.command().addAll(arguments);
        command.environment().put("KUBECONFIG", kubeconfig.toString());
        return ExternalPrograms.runInteractively(command);
    }
}
