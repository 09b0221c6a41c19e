package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;

/**
 * Keeps the kernel's table equal to what Services claim, by the smallest transactions that do. Not
 * thread-safe.
 */
final class RuleSyncer {

    private static final Logger LOG = LoggerFactory.getLogger(RuleSyncer.class);

    private final NftScriptWriter table;
    private final HostAccess host;
    private final Conntrack flows;
    private final DesiredRules book = new DesiredRules();
    private boolean written;

    RuleSyncer(NftScriptWriter table, HostAccess host, Conntrack flows) {
        this.table = table;
        this.host = host;
        this.flows = flows;
    }

    /** Replaces what a Service claims; no claims where it is gone. */
    void replace(String service, List<RuleClaim> claims) {
        book.replace(service, claims);
    }

    /** What Services claim, and who has it. */
    DesiredRules book() {
        return book;
    }

    /** Makes the next {@link #write} replace the whole table. */
    void invalidate() {
        written = false;
    }

    /**
     * Carries out what has changed; where nothing has, looks whether the table is still there.
     *
     * @throws IOException with the reason; the next call writes the whole table
     */
    void write() throws IOException, InterruptedException {
        if (!written) {
            writeAll();
            return;
        }
        var change = book.change();
        if (change.isEmpty()) {
            if (!isThere()) {
                writeAll();
            }
            return;
        }
        written = false;
        host.changeRules(table.change(change));
        written = true;
        forgetFlows(change);
    }

    private void forgetFlows(NftTransaction change) throws IOException, InterruptedException {
        var abandoned = change.abandoned(book::elementsOf);
        if (!abandoned.isEmpty()) {
            flows.forget(abandoned.stream().map(Ipv4Addresses::number).toList());
        }
    }

    private void writeAll() throws IOException, InterruptedException {
        written = false;
        var everything = book.everything();
        var clients = clients();
        try {
            host.changeRules(table.whole(everything, clients));
        } catch (IOException e) {
            if (clients.isEmpty()) {
                throw e;
            }
            LOG.debug("clients of Services with session affinity are forgotten", e);
            host.changeRules(table.whole(everything, List.of()));
        }
        written = true;
        forgetFlows(everything);
    }

    /** An agent that starts again finds the table of the one before it. */
    private List<NftElement> clients() throws InterruptedException {
        try {
            return SessionAffinityReader.read(host.changeRules(table.clients()));
        } catch (IOException e) {
            return List.of(); // there is no table
        }
    }

    private boolean isThere() throws InterruptedException {
        try {
            host.changeRules(table.look());
            return true;
        } catch (IOException e) {
            LOG.warn("the rules of Services were removed and are written again");
            return false;
        }
    }
}
