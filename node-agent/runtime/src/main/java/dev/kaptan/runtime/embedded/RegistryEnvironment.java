package dev.kaptan.runtime.embedded;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Variables by which containerd finds registries: proxies, and who signs certificates. It reads
 * them when it starts.
 *
 * @param values by name
 */
record RegistryEnvironment(Map<String, String> values) {

    private static final List<String> NAMES =
            List.of(
                    "HTTP_PROXY",
                    "HTTPS_PROXY",
                    "NO_PROXY",
                    "http_proxy",
                    "https_proxy",
                    "no_proxy",
                    "SSL_CERT_FILE",
                    "SSL_CERT_DIR");

    private static final int DIGITS = 16;

    static RegistryEnvironment of(Map<String, String> environment) {
        var values = new TreeMap<>(environment);
        values.keySet().retainAll(NAMES);
        return new RegistryEnvironment(values);
    }

    /**
     * A line for containerd's configuration, which differs where the variables do: an engine with
     * another configuration is started again. Proxies may have passwords, so it names none of them.
     */
    String comment() {
        if (values.isEmpty()) {
            return "";
        }
        var digest =
                ReleaseArchiveFetcher.sha256().digest(values.toString().getBytes(StandardCharsets.UTF_8));
        return "# of the variables for proxies and authorities: "
                + HexFormat.of().formatHex(digest).substring(0, DIGITS)
                + "\n";
    }
}
