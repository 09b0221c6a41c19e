package dev.kaptan.network.dns;

import org.xbill.DNS.Message;

import java.io.IOException;

/** Answers questions that are not the cluster's. */
interface UpstreamResolver {

    /**
     * @param overTcp as the question came; answers by UDP may be cut
     * @throws IOException where nobody answers
     */
    Message resolve(Message question, boolean overTcp) throws IOException;
}
