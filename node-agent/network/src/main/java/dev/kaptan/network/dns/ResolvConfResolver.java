package dev.kaptan.network.dns;

import org.xbill.DNS.Message;
import org.xbill.DNS.SimpleResolver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Forwards queries to the name servers in the host's {@code resolv.conf(5)}. */
final class ResolvConfResolver implements UpstreamResolver {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Path file;

    ResolvConfResolver(Path file) {
        this.file = file;
    }

    /**
     * Tries each name server in turn. Rereads resolv.conf every time, because a laptop may change
     * networks.
     */
    @Override
    public Message resolve(Message question, boolean overTcp) throws IOException {
        IOException last = new IOException(file + " lists no nameserver");
        for (var server : servers()) {
            try {
                var resolver = new SimpleResolver(server);
                resolver.setTimeout(TIMEOUT);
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
