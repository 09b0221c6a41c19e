package dev.kaptan.cli.command.use;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.helpers.text.ShellQuoting;
import dev.kaptan.standalone.store.StoreEndpointsFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

import java.io.IOException;
import java.net.URI;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/** Prints shell commands that point kubectl and etcdctl at a cluster. */
@Command(
        name = "env",
        description = "Print shell commands that set KUBECONFIG and ETCDCTL_*.",
        footer = "  eval \"$(kaptan env)\"")
public final class EnvCommand implements Callable<Integer> {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Override
    public Integer call() throws IOException {
        var cluster = selector.cluster();
        if (cluster.outerEngine() != null) { // the store's port is not published
            export("KUBECONFIG", cluster.require(cluster.layout().kubeconfig()));
            return 0;
        }
        cluster.require(cluster.layout().storeEndpoints());
        var store = new StoreEndpointsFile(cluster.directory()).read();
        export("KUBECONFIG", cluster.layout().kubeconfig());
        export("ETCDCTL_API", 3);
        export(
                "ETCDCTL_ENDPOINTS",
                store.uris().stream().map(URI::toString).collect(Collectors.joining(",")));
        var tls = store.tls();
        if (tls != null) {
            export("ETCDCTL_CACERT", tls.ca());
        }
        var identity = store.identity();
        if (identity != null) {
            export("ETCDCTL_CERT", identity.certificate());
            export("ETCDCTL_KEY", identity.key());
        }
        return 0;
    }

    private static void export(String variable, Object value) {
        System.out.println("export " + variable + "=" + ShellQuoting.alwaysQuote(value.toString()));
    }
}
