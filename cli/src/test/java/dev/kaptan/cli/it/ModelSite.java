package dev.kaptan.cli.it;

import dev.kaptan.service.Cleanups;
import dev.kaptan.standalone.datadir.DataDirectoryLayout;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The hosts and files of one {@link CommandSequence}. Closing it resets all of its clusters. */
final class ModelSite implements AutoCloseable {

    final Path directory;
    private final Cleanups cleanups = new Cleanups();
    private final SimulatedRouter router = cleanups.own(new SimulatedRouter());
    private final List<ModelHost> hosts = new ArrayList<>();
    private int names;
    private int addresses;

    ModelSite(Path directory) {
        this.directory = directory;
    }

    String[] withPassphrase(String... command) throws IOException {
        var file = Files.writeString(directory.resolve("passphrase"), "a long passphrase");
        return Stream.concat(Stream.of(command), Stream.of("--passphrase-file=" + file))
                .toArray(String[]::new);
    }

    String name() {
        return "n" + ++names;
    }

    ModelHost newHost(Path build) {
        addresses++;
        var host = new SimulatedHost("host-" + addresses, "192.0.2." + addresses, directory);
        cleanups.add(host::destroy);
        host.plugInto(router);
        return newDirectory(host, build);
    }

    ModelHost newDirectory(SimulatedHost on, Path build) {
        var host = new ModelHost(on, directory.resolve(name()), build);
        cleanups.add(host::reset);
        hosts.add(host);
        return host;
    }

    /** Returns the end of each cluster's logs, which {@link #close} deletes. */
    String logs() throws IOException {
        var text = new StringBuilder();
        for (var host : hosts) {
            var layout = new DataDirectoryLayout(host.data);
            for (var log :
                    Stream.of(layout.output(), layout.log()).filter(Files::exists).toList()) {
                var lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
                text.append("\n")
                        .append(log)
                        .append(":\n")
                        .append(
                                String.join(
                                        "\n",
                                        lines.subList(
                                                Math.max(0, lines.size() - 15), lines.size())));
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        cleanups.close();
    }
}
