package dev.kaptan.network.dns;

import org.xbill.DNS.Message;

import java.io.IOException;

/** Resolves names outside the cluster domain. */
interface UpstreamResolver {

    /**
     * Resolves a query.
     *
     * @param overTcp whether the query arrived over TCP; UDP responses may be truncated
     * @throws IOException if no server responds
     */
    Message resolve(Message question, boolean overTcp) throws IOException;
}
