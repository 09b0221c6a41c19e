package dev.kaptan.state.ratis;

import dev.kaptan.state.log.MembershipException;

import java.net.URI;

/** Parses a peer URL in etcd's form, {@code http://host:port}. */
final class PeerUrlParser {

    private PeerUrlParser() {}

    /** Returns the {@code host:port} of the URL. */
    static String address(String url) {
        try {
            var uri = URI.create(url);
            boolean web = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            boolean bare = uri.getRawPath() == null || uri.getRawPath().isEmpty();
            if (web && bare && uri.getHost() != null && uri.getPort() > 0) {
                return uri.getHost() + ":" + uri.getPort();
            }
        } catch (IllegalArgumentException e) {
            throw invalidUrl(url);
        }
        throw invalidUrl(url);
    }

    private static MembershipException invalidUrl(String url) {
        return new MembershipException(
                MembershipException.Reason.BAD_PEER_URL,
                "'" + url + "' is not a valid peer URL, such as http://10.0.0.2:2380");
    }
}
