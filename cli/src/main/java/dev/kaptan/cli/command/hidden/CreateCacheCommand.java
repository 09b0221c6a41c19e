package dev.kaptan.cli.command.hidden;

import dev.kaptan.standalone.supervisor.install.CacheTrainer;
import dev.kaptan.standalone.supervisor.install.Installation;
import dev.kaptan.standalone.supervisor.install.StartupCache;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Creates {@link StartupCache}s at once, as for an image or a CI host. */
@Command(name = "create-cache", hidden = true)
public final class CreateCacheCommand implements Callable<Integer> {

    @Parameters(
            paramLabel = "CACHE",
            description = "commands, cluster or rehearsal (default: the first two)")
    private List<StartupCache> caches = new ArrayList<>();

    @Override
    public Integer call() throws IOException, InterruptedException {
        new CacheTrainer(Installation.current())
                .create(caches.isEmpty() ? StartupCache.FOR_CLUSTERS : caches);
        return 0;
    }
}
