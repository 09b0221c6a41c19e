package dev.kaptan.cli.command;

import dev.kaptan.standalone.install.AotCache;
import dev.kaptan.standalone.install.Installation;
import dev.kaptan.standalone.platform.Platform;

import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.concurrent.Callable;

/** Creates the {@link AotCache} in the background, after the first start from a release archive. */
@Command(name = "create-cache", hidden = true)
final class CreateAotCacheCommand implements Callable<Integer> {

    @Override
    public Integer call() throws IOException, InterruptedException {
        Platform.current().detach();
        Platform.current().lowerPriority();
        new AotCache(Installation.current()).create(System.out::println);
        return 0;
    }
}
