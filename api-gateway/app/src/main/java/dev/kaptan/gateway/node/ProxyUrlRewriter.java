package dev.kaptan.gateway.node;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/**
 * Makes links of a server behind the proxy lead through the proxy again, as upstream's {@code
 * proxy.Transport} does. Links relative to the page, and links to other hosts, stay.
 *
 * @param prefix of the proxy's paths, for example {@code /api/v1/namespaces/a/pods/b/proxy}
 * @param hosts by which the server is known
 */
record ProxyUrlRewriter(String prefix, Set<String> hosts) {

    ProxyUrlRewriter {
        hosts = Set.copyOf(hosts);
    }

    String rewrite(String link) {
        if (link.startsWith("/") && !link.startsWith("//")) {
            return within(link); // browsers take more than URI does
        }
        URI uri;
        try {
            uri = new URI(link);
        } catch (URISyntaxException e) {
            return link;
        }
        var path = uri.getRawPath();
        boolean elsewhere = uri.getRawAuthority() != null && !hosts.contains(uri.getRawAuthority());
        if (path == null || !path.startsWith("/") || elsewhere) {
            return link;
        }
        var rewritten = new StringBuilder(path);
        if (uri.getRawQuery() != null) {
            rewritten.append('?').append(uri.getRawQuery());
        }
        if (uri.getRawFragment() != null) {
            rewritten.append('#').append(uri.getRawFragment());
        }
        return within(rewritten.toString());
    }

    /** A server that knows the prefix may have put it there already. */
    private String within(String link) {
        boolean prefixed =
                link.startsWith(prefix)
                        && (link.length() == prefix.length()
                                || "/?#".indexOf(link.charAt(prefix.length())) >= 0);
        return prefixed ? link : prefix + link;
    }
}
