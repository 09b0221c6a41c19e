package dev.kaptan.cli.options;

import dev.kaptan.standalone.admin.StartRequest;
import dev.kaptan.standalone.datadir.ApiClientFactory;
import dev.kaptan.standalone.datadir.ClusterSetting;
import dev.kaptan.standalone.datadir.UserKubeconfig;
import dev.kaptan.standalone.platform.NodeContainerEnvironment;
import dev.kaptan.standalone.run.LocalRegistry;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The options of the commands that start a cluster's JVM. */
public final class StartOptions {

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Option(names = "--foreground", description = "Stay in the foreground until Ctrl-C")
    private boolean foreground;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    public StartRequest request() throws IOException {
        var cluster = selector.cluster();
        return new StartRequest(
                cluster, ConfigFlags.of(spec, cluster.directory()), foreground, null);
    }

    /**
     * After a start in the background: adds the context, loads the images and waits for the
     * registry.
     */
    public int complete(StartRequest request, int code) throws IOException, InterruptedException {
        var cluster = request.cluster();
        if (code != 0
                || foreground
                || NodeContainerEnvironment.hostCommand() != null
                || cluster.isJoinedNode()) {
            return code;
        }
        var config = request.flags().saved().with(request.flags().settings());
        if (config.isSet(ClusterSetting.CONTEXT) && !NodeContainerEnvironment.isPresent()) {
            UserKubeconfig.current().mergeIfMissing(cluster.layout());
        }
        if (config.isSet(ClusterSetting.IMAGE)) {
            var load =
                    new ArrayList<>(List.of("image", "load", "--data-dir=" + cluster.directory()));
            load.addAll(config.list(ClusterSetting.IMAGE));
            if (((CommandRunner) spec.root().userObject()).execute(load) != 0) {
                return 1;
            }
        }
        if (config.isSet(ClusterSetting.LOCAL_REGISTRY) && !cluster.isSimulated()) {
            try (var client = ApiClientFactory.client(cluster.layout().kubeconfig())) {
                LocalRegistry.awaitReady(client);
            }
            System.out.println(
                    "The local registry is at localhost:"
                            + config.get(ClusterSetting.LOCAL_REGISTRY));
        }
        return 0;
    }
}
