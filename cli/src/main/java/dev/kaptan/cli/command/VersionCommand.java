package dev.kaptan.cli.command;

import dev.kaptan.api.engine.endpoints.discovery.ServerVersion;

import picocli.CommandLine.Command;

import java.util.concurrent.Callable;

/** Prints the Kaptan version and the Kubernetes API version that it serves. */
@Command(name = "version", description = "Print the Kaptan and Kubernetes API versions")
public final class VersionCommand implements Callable<Integer> {

    @Override
    public Integer call() {
        System.out.println("Kaptan, Kubernetes API " + ServerVersion.GIT_VERSION);
        return 0;
    }
}
