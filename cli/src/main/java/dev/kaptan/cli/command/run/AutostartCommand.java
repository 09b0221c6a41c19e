package dev.kaptan.cli.command.run;

import dev.kaptan.cli.options.ClusterSelectionOptions;
import dev.kaptan.cli.options.ConfigFlags;
import dev.kaptan.standalone.admin.Autostart;
import dev.kaptan.standalone.admin.ClusterAccess;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

/** Starts a cluster when the host boots. */
@Command(
        name = "autostart",
        description = {
            "Start a cluster when the host boots (systemd).",
            "Without an argument, shows the current setting. With on, it also saves the options of"
                    + " up."
        },
        footer = {"  kaptan autostart on", "  kaptan autostart off"})
@ClusterAccess(ClusterAccess.Need.BOOT_SERVICE)
public final class AutostartCommand implements Callable<Integer> {

    enum Action {
        ON,
        OFF;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(
            arity = "0..1",
            paramLabel = "on|off",
            description = "Install or remove the service")
    private @Nullable Action action;

    @Mixin private ClusterSelectionOptions selector = new ClusterSelectionOptions();

    @Spec private CommandSpec spec = CommandSpec.create();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var cluster = selector.cluster();
        var warnings =
                action == Action.ON
                        ? Autostart.enable(cluster, ConfigFlags.specifiedFlags(spec))
                        : List.<String>of();
        if (action == Action.OFF) {
            Autostart.disable(cluster);
        }
        Autostart.report(cluster, warnings);
        return 0;
    }
}
