package dev.kaptan.network.proxy;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;

/**
 * Keeps the kernel's nftables table in sync with the {@link NftElementClaim}s, using minimal
 * transactions. Not thread-safe.
 */
final class NftTableSyncer {

    private static final Logger LOG = LoggerFactory.getLogger(NftTableSyncer.class);

    private final NftScriptWriter table;
    private final PrivilegedHostAccess host;
    private final Conntrack conntrack;
    private final DesiredNftRules desiredRules = new DesiredNftRules();
    private boolean written;
    private volatile Runnable onRewrite = () -> {};

    NftTableSyncer(NftScriptWriter table, PrivilegedHostAccess host, Conntrack conntrack) {
        this.table = table;
        this.host = host;
        this.conntrack = conntrack;
    }

    /** Replaces a Service's claims. Pass an empty list for a deleted Service. */
    void replace(String service, List<NftElementClaim> claims) {
        desiredRules.replace(service, claims);
    }

    /** Returns the desired rules, which also record who won each competing claim. */
    DesiredNftRules desiredRules() {
        return desiredRules;
    }

    void onRewrite(Runnable action) {
        onRewrite = action;
    }

    /** Makes the next {@link #write} replace the whole table. */
    void invalidate() {
        written = false;
    }

    /**
     * Applies the pending changes, or checks that the table still exists if there are none.
     *
     * @return whether it wrote the whole table, as after a firewall's reload
     * @throws IOException if nft fails; the next call then writes the whole table
     */
    boolean write() throws IOException, InterruptedException {
        var change = written ? desiredRules.drainChanges() : null;
        if (change == null || (change.isEmpty() && !tableExists())) {
            writeAll();
            return true;
        }
        if (!change.isEmpty()) {
            written = false;
            apply(change);
            written = true;
            deleteStaleFlows(change);
        }
        return false;
    }

    private void deleteStaleFlows(NftTransaction change) throws IOException, InterruptedException {
        var abandoned = change.staleEndpoints(desiredRules::elementsOf);
        if (!abandoned.isEmpty()) {
            conntrack.deleteByMark(abandoned.stream().map(IpAddresses::id).toList());
        }
    }

    private void writeAll() throws IOException, InterruptedException {
        written = false;
        var everything = desiredRules.fullTransaction();
        var clients = affinityEntries();
        onRewrite.run(); // also first, because the policies rely on what it restores
        try {
            replaceAll(everything, clients);
        } catch (IOException e) {
            if (clients.isEmpty()) {
                throw e;
            }
            LOG.debug("session affinity entries could not be restored", e);
            replaceAll(everything, List.of());
        }
        written = true;
        onRewrite.run();
        deleteStaleFlows(everything);
    }

    private void replaceAll(NftTransaction everything, List<NftElement> clients)
            throws IOException, InterruptedException {
        if (!tryAtOnce(table.replaceAll(everything, clients))) {
            host.runNft(table.beginLoading());
            apply(everything);
            apply(NftTransaction.adding(clients));
            host.runNft(table.endLoading());
        }
    }

    private void apply(NftTransaction change) throws IOException, InterruptedException {
        if (!change.isEmpty() && !tryAtOnce(table.change(change))) {
            var halves = change.halves();
            if (halves.size() == 1) {
                applyInHalves(table.change(change).lines().toList());
                return;
            }
            for (var half : halves) {
                apply(half);
            }
        }
    }

    /** Creates one large chain or set, to which nothing refers yet. */
    private void applyInHalves(List<String> commands) throws IOException, InterruptedException {
        if (commands.size() == 1) {
            throw new IOException("a command is too large for nft in a user namespace");
        }
        int middle = commands.size() / 2;
        for (var half :
                List.of(commands.subList(0, middle), commands.subList(middle, commands.size()))) {
            if (!tryAtOnce(String.join("\n", half) + "\n")) {
                applyInHalves(half);
            }
        }
    }

    /**
     * Returns false if the script does not fit into a netlink socket's buffer, which nft cannot
     * enlarge in a user namespace.
     */
    private boolean tryAtOnce(String script) throws IOException, InterruptedException {
        try {
            host.runNft(script);
            return true;
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("Message too long")) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Reads the session affinity entries from the existing table, so that they survive a rewrite.
     */
    private List<NftElement> affinityEntries() throws InterruptedException {
        try {
            return SessionAffinityReader.read(host.runNft(table.listAffinityEntries()));
        } catch (IOException e) {
            return List.of(); // the table does not exist
        }
    }

    private boolean tableExists() throws InterruptedException {
        try {
            host.runNft(table.existenceCheck());
            return true;
        } catch (IOException e) {
            LOG.warn("the Service rules were removed; writing them again");
            return false;
        }
    }
}
