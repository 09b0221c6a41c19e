package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Says the same as {@link NetlinkConntrack} through programs of the host: an agent without root may talk to the kernel only where its {@link HostAccess} does. Nearly every distribution has one of them.
 */
public final class ScriptConntrack implements Conntrack {

    private static final Logger LOG = LoggerFactory.getLogger(ScriptConntrack.class);

    /** Far below the longest command line. */
    private static final int AT_ONCE = 1_000;

    /** Each opens a netlink socket, sends the messages, and looks for errors in the answers. */
    private static final String PERL =
            "socket($s, 16, 3, 12) or exit 1;"
                    + " for (@ARGV) { defined(send($s, pack('H*', $_), 0))"
                    + " && defined(recv($s, $a, 1024, 0))"
                    + " && !unpack('l', substr($a, 16, 4)) or exit 1 }";

    private static final String PYTHON =
            "import socket, sys; s = socket.socket(16, 3, 12);"
                    + " sys.exit(any(s.send(bytes.fromhex(m)) and any(s.recv(1024)[16:20])"
                    + " for m in sys.argv[1:]))";

    private final HostAccess host;
    private final AtomicBoolean told = new AtomicBoolean();

    public ScriptConntrack(HostAccess host) {
        this.host = host;
    }

    @Override
    public void forget(List<Integer> marks) throws InterruptedException {
        for (int from = 0; from < marks.size(); from += AT_ONCE) {
            send(
                    marks.subList(from, Math.min(from + AT_ONCE, marks.size())).stream()
                            .map(mark -> HexFormat.of().formatHex(NetlinkConntrack.delete(mark)))
                            .toList());
        }
    }

    private void send(List<String> messages) throws InterruptedException {
        for (var program : List.of(List.of("perl", "-e", PERL), List.of("python3", "-c", PYTHON))) {
            if (host.run(Stream.concat(program.stream(), messages.stream()).toList())) {
                return;
            }
        }
        if (told.compareAndSet(false, true)) {
            LOG.warn(
                    "UDP clients of a Pod that has gone find another one after up to two minutes:"
                            + " this machine has neither perl nor python3");
        }
    }
}
