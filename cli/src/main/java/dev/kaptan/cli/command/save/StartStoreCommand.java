package dev.kaptan.cli.command.save;

import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.cli.options.StartOptions;
import dev.kaptan.standalone.admin.ClusterAccess;
import dev.kaptan.standalone.run.StoreRunner;
import dev.kaptan.standalone.supervisor.ClusterLauncher;
import dev.kaptan.standalone.supervisor.ClusterProcessRole;

import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Starts only the store of a stopped cluster. */
@Command(
        name = "store",
        description = {
            "Start only the store of a stopped cluster.",
            "No service writes to it, as migrate-state requires. kaptan down stops it."
        },
        footer = "  kaptan store",
        modelTransformer = StartStoreCommand.Flags.class)
@ClusterAccess(ClusterAccess.Need.OWN_FILES)
public final class StartStoreCommand implements Callable<Integer> {

    /** Adds the flags for the settings that apply to the store. */
    static final class Flags implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            return ConfigFlags.addFlags(spec, StoreRunner.SETTINGS);
        }
    }

    @Mixin private StartOptions options = new StartOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var request = options.request();
        var cluster = request.cluster();
        if (cluster.state().isExiting()) {
            new ClusterLauncher(cluster, System.out).stateBeforeStart();
        }
        cluster.requireStopped();
        return request.launch(
                ClusterProcessRole.STORE, _ -> "Stop it with " + cluster.command("down") + ".");
    }
}
