package dev.kaptan.runtime.embedded;

import dev.kaptan.helpers.UserException;

import org.jspecify.annotations.Nullable;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * How the embedded engine reaches registries.
 *
 * @param mirrors the endpoints to try before the registry itself, by the registry's host
 * @param hosts the settings for connections to a registry or mirror, by its host and optional port
 */
public record RegistrySettings(Map<String, List<URI>> mirrors, Map<String, Host> hosts) {

    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9][-.\\w]*(:\\d{1,5})?");

    /** The key of the mirrors for every registry that has no settings of its own. */
    public static final String ANY_REGISTRY = "*";

    public static final RegistrySettings NONE = new RegistrySettings(Map.of(), Map.of());

    /**
     * The settings for one host.
     *
     * @param ca the CA certificates to trust in addition to the host's
     */
    public record Host(
            @Nullable Login login,
            @Nullable Path ca,
            @Nullable ClientCertificate client,
            boolean skipVerify) {}

    /** The credentials for pulls whose Pod has none. */
    public record Login(String username, String password) {

        @Override
        public String toString() {
            return username;
        }
    }

    /** The PEM files with which the engine authenticates. */
    public record ClientCertificate(Path certificate, Path key) {}

    public RegistrySettings {
        mirrors = Map.copyOf(mirrors);
        hosts = Map.copyOf(hosts);
        hosts.keySet().forEach(RegistrySettings::requireHost);
        mirrors.forEach((registry, endpoints) -> {
            if (!registry.equals(ANY_REGISTRY)) {
                requireHost(registry);
            }
            endpoints.forEach(RegistrySettings::requireEndpoint);
        });
    }

    private static void requireHost(String host) {
        if (!HOST.matcher(host).matches()) {
            throw new UserException(
                    "'%s' must be a host with an optional port, such as registry.example:5000"
                            .formatted(host));
        }
    }

    private static void requireEndpoint(URI endpoint) {
        if (!"http".equals(endpoint.getScheme()) && !"https".equals(endpoint.getScheme())) {
            throw new UserException("an endpoint must start with http:// or https://");
        }
        if (endpoint.getAuthority() == null || endpoint.getAuthority().contains("@")) {
            throw new UserException("an endpoint must have a host and no credentials");
        }
    }
}
