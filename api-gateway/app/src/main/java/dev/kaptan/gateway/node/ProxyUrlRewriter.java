package dev.kaptan.gateway.node;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Set;

/**
 * Rewrites a proxied server's links to go through the proxy, like upstream's {@code
 * proxy.Transport}. Page-relative links and links to other hosts are unchanged.
 *
 * @param prefix the proxy's path prefix, for example {@code /api/v1/namespaces/a/pods/b/proxy}
 * @param hosts the hosts that refer to the server
 */
record ProxyUrlRewriter(String prefix, Set<String> hosts) {

    ProxyUrlRewriter {
        hosts = Set.copyOf(hosts);
    }

    String rewrite(String link) {
        if (link.startsWith("/") && !link.startsWith("//")) {
            return withPrefix(link); // browsers accept more than URI does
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
        return withPrefix(rewritten.toString());
    }

    /** Adds the proxy prefix to a link, unless the backend already did. */
    private String withPrefix(String link) {
        boolean prefixed =
                link.startsWith(prefix)
                        && (link.length() == prefix.length()
                                || "/?#".indexOf(link.charAt(prefix.length())) >= 0);
        return prefixed ? link : prefix + link;
    }
}
