package dev.kaptan.runtime.embedded;

import dev.kaptan.service.Sha256;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The proxy and CA environment variables that containerd uses to reach registries. containerd reads
 * them only at startup.
 *
 * @param values the values by name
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
     * Returns a TOML comment with a hash of the variables. Adding it to containerd's configuration
     * makes a changed variable restart the engine. The values are hashed because proxy URLs may
     * contain passwords.
     */
    String fingerprintComment() {
        if (values.isEmpty()) {
            return "";
        }
        return "# of the variables for proxies and authorities: "
                + Sha256.hex(values.toString()).substring(0, DIGITS)
                + "\n";
    }
}
