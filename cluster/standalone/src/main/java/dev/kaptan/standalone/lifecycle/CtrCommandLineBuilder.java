package dev.kaptan.standalone.lifecycle;

import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.util.List;
import java.util.stream.Stream;

/** Builds {@code ctr} command lines for a cluster's embedded containerd. */
public record CtrCommandLineBuilder(DataDirectoryLayout layout) {

    /** Returns a command line for the containerd namespace that holds the Pods. */
    public List<String> command(String... arguments) {
        var engine = layout.engine();
        return Stream.concat(
                        Stream.of(
                                engine.resolve("ctr").toString(),
                                "-a",
                                engine.resolve("c.sock").toString(),
                                "-n",
                                "k8s.io"),
                        Stream.of(arguments))
                .toList();
    }
}
