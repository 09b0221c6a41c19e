package dev.kaptan.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The commands of the README's quick start. */
public final class QuickStart {

    private QuickStart() {}

    /** Returns them as a shell script that stops at the first failure. */
    public static String script(Path checkout) {
        try {
            var section =
                    Files.readString(checkout.resolve("README.md"))
                            .split("## Run a local cluster", 2)[1];
            return "set -e\n" + section.split("```(sh)?\n", 3)[1];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a command that runs them on a running cluster, fails unless they fetch the page, and
     * deletes what they have created.
     */
    public static List<String> on(Path checkout, Path kubeconfig) {
        var script = script(checkout).replace("./kaptan up\n", "").replace("./kaptan ", "");
        return List.of(
                "env",
                "KUBECONFIG=" + kubeconfig,
                "sh",
                "-ec",
                "(%s) | grep 'Hello from hello-'; kubectl delete deployment,service hello"
                        .formatted(script));
    }
}
