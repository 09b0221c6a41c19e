package dev.kaptan.network.dns;

import org.xbill.DNS.Message;
import org.xbill.DNS.SimpleResolver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Passes questions to the servers that the host itself asks ({@code resolv.conf(5)}). */
final class ResolvConfResolver implements UpstreamResolver {

    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final Path file;

    ResolvConfResolver(Path file) {
        this.file = file;
    }

    /** The file is read for each question: networks change while a laptop travels. */
    @Override
    public Message resolve(Message question, boolean overTcp) throws IOException {
        IOException last = new IOException(file + " names no server");
        for (var server : servers()) {
            try {
                var resolver = new SimpleResolver(server);
                resolver.setTimeout(PATIENCE);
                resolver.setTCP(overTcp);
                resolver.setIgnoreTruncation(true);
                return resolver.send(question);
            } catch (IOException e) {
                last = e;
            }
        }
        throw last;
    }

    private List<String> servers() throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.strip().split("\\s+"))
                .filter(words -> words.length > 1 && words[0].equals("nameserver"))
                .map(words -> words[1])
                .toList();
    }
}
