package dev.kaptan.cli;

import dev.kaptan.cli.command.KaptanCommand;
import dev.kaptan.cli.command.use.KubectlCommand;
import dev.kaptan.service.CommandErrors;
import dev.kaptan.service.JvmDnsCacheSettings;
import dev.kaptan.service.concurrent.CarrierStarvationGuard;

import java.io.IOException;
import java.util.List;

/** The entry point of the {@code kaptan} command. */
public final class Main {

    private Main() {}

    public static void main(String[] args) throws InterruptedException {
        var arguments = List.of(args);
        if (!arguments.isEmpty() && arguments.getFirst().equals("kubectl")) {
            System.exit(kubectl(arguments.subList(1, arguments.size())));
        }
        JvmDnsCacheSettings.shortenTtl();
        CarrierStarvationGuard.start();
        System.exit(KaptanCommand.run(arguments));
    }

    /**
     * Runs {@code kaptan kubectl} without picocli, whose startup takes longer than most kubectl
     * commands.
     */
    private static int kubectl(List<String> arguments) throws InterruptedException {
        try {
            return KubectlCommand.run(arguments);
        } catch (IOException | RuntimeException e) {
            CommandErrors.print(e);
            return 1;
        }
    }
}
