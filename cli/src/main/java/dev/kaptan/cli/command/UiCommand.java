package dev.kaptan.cli.command;

import dev.kaptan.cli.api.UiLoginLink;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.concurrent.Callable;

/** Prints a link to the cluster's web UI. */
@Command(name = "ui", description = "Print a link to the cluster's web UI")
public final class UiCommand implements Callable<Integer> {

    @Option(names = "--data-dir", required = true)
    private Path dataDirectory = Path.of("");

    @Override
    public Integer call() {
        System.out.println(UiLoginLink.create(dataDirectory.resolve("kubeconfig")));
        return 0;
    }
}
