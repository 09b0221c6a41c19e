package dev.kaptan.cli.command;

import dev.kaptan.api.model.release.KubernetesRelease;
import dev.kaptan.standalone.supervisor.install.Installation;

import picocli.CommandLine.Command;

/** Prints the version of Kaptan and of the Kubernetes API that it serves. */
@Command(
        name = "version",
        description = "Print the versions of Kaptan and of its Kubernetes API.",
        footer = "  kaptan version")
final class VersionCommand implements Runnable {

    @Override
    public void run() {
        var version = Installation.version();
        System.out.println(
                "Kaptan " + version + ", Kubernetes API " + KubernetesRelease.DEFAULT.gitVersion());
    }
}
