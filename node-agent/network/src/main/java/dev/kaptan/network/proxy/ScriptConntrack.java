package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Deletes conntrack entries with a Perl or Python script on the host, because a rootless agent
 * cannot send netlink messages itself. Nearly every distribution ships one of these languages.
 */
public final class ScriptConntrack implements Conntrack {

    private static final Logger LOG = LoggerFactory.getLogger(ScriptConntrack.class);

    /**
     * The maximum number of netlink messages per script run, which keeps the command line short
     * enough.
     */
    private static final int BATCH_SIZE = 1_000;

    /**
     * The Perl script that sends its hex-encoded arguments as netlink messages and exits with 1 on
     * an error.
     */
    private static final String PERL =
            "socket($s, 16, 3, 12) or exit 1;"
                    + " for (@ARGV) { defined(send($s, pack('H*', $_), 0))"
                    + " && defined(recv($s, $a, 1024, 0))"
                    + " && !unpack('l', substr($a, 16, 4)) or exit 1 }";

    private static final String PYTHON =
            "import socket, sys; s = socket.socket(16, 3, 12);"
                    + " sys.exit(any(s.send(bytes.fromhex(m)) and any(s.recv(1024)[16:20])"
                    + " for m in sys.argv[1:]))";

    private final PrivilegedHostAccess host;
    private final AtomicBoolean warned = new AtomicBoolean();

    public ScriptConntrack(PrivilegedHostAccess host) {
        this.host = host;
    }

    @Override
    public void deleteByMark(List<Integer> marks) throws InterruptedException {
        for (int from = 0; from < marks.size(); from += BATCH_SIZE) {
            send(
                    marks.subList(from, Math.min(from + BATCH_SIZE, marks.size())).stream()
                            .map(mark ->
                                    HexFormat.of().formatHex(NetlinkConntrack.deleteMessage(mark)))
                            .toList());
        }
    }

    private void send(List<String> messages) throws InterruptedException {
        for (var program : List.of(List.of("perl", "-e", PERL), List.of("python3", "-c", PYTHON))) {
            if (host.run(Stream.concat(program.stream(), messages.stream()).toList())) {
                return;
            }
        }
        if (warned.compareAndSet(false, true)) {
            LOG.warn(
                    "UDP clients of a deleted Pod may take up to two minutes to fail over: this"
                            + " host has neither perl nor python3");
        }
    }
}
