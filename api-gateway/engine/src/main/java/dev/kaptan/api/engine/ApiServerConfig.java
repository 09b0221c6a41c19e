package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.authorization.AuthorizerFactory;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.helpers.UserException;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.TokenAuthenticator;

import org.jspecify.annotations.Nullable;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The dependencies and settings of an {@link ApiServer}.
 *
 * @param random a thread-safe source for generated names and tokens
 */
public record ApiServerConfig(
        Storage storage,
        Network network,
        Security security,
        Backends backends,
        Features features,
        Instance instance,
        Clock clock,
        RandomGenerator random) {

    /**
     * Where objects are kept.
     *
     * @param transformer encrypts objects before they are stored
     */
    public record Storage(KeyValueStore store, ValueTransformer transformer) {}

    /**
     * The addresses of Services and of this server.
     *
     * @param serviceCidr the Service IP range, for example {@code 10.96.0.0/16}, or one of each IP
     *     family with a comma between them
     * @param advertiseAddress the address at which Pods reach this server; the endpoint of the
     *     {@code kubernetes} Service
     * @param hostLocal whether only this host and its Pods can reach {@code advertiseAddress}. If
     *     so, the server has no peers and keeps no endpoint lease. A loopback address implies this
     */
    public record Network(
            String serviceCidr, String advertiseAddress, int advertisePort, boolean hostLocal) {

        public Network {
            if (advertisePort < 1 || advertisePort > 65535) {
                throw new UserException(
                        "advertisePort must be between 1 and 65535, not " + advertisePort);
            }
        }
    }

    /**
     * Who may do what.
     *
     * @param tokenAuthenticators authenticators for tokens without audiences, which TokenReview
     *     tries after the ServiceAccount authenticator
     */
    public record Security(
            ServiceAccountKeys serviceAccounts,
            List<TokenAuthenticator> tokenAuthenticators,
            AuthorizerFactory authorizer) {

        public Security {
            tokenAuthenticators = List.copyOf(tokenAuthenticators);
        }

        /**
         * Returns the settings for only the server's own tokens, with Node and RBAC authorization.
         */
        public static Security of(ServiceAccountKeys serviceAccounts) {
            return new Security(serviceAccounts, List.of(), AuthorizerFactory.NODE_RBAC);
        }
    }

    /**
     * The servers that this one calls.
     *
     * @param webhooks calls admission and CRD conversion webhooks
     * @param usage reads resource usage from nodes
     * @param components reads the health of the other components
     * @param extensions connects to the servers behind APIServices
     */
    public record Backends(
            WebhookCaller webhooks,
            KubeletStatsReader usage,
            ComponentHealthReader components,
            AggregationConfig extensions) {}

    /**
     * What is turned on.
     *
     * @param apis the built-in APIs that are served
     * @param plugins the added admission plugins, authenticators and authorizers, and the
     *     controllers that get a ClusterRole
     */
    public record Features(ServedApis apis, AdmissionConfig admission, Plugins plugins) {}

    /**
     * What tells this server from others of its cluster.
     *
     * @param hostName names the server's identity Lease; null for a server inside another program,
     *     which keeps none
     * @param flags further entries of {@code /flagz}, by upstream's names. None may be a secret
     */
    public record Instance(@Nullable String hostName, Map<String, String> flags) {

        public static final Instance EMBEDDED = new Instance(null, Map.of());

        public Instance {
            flags = Map.copyOf(flags);
        }
    }

    /** Returns the settings that {@code /flagz} shows, by the names of upstream's flags. */
    Map<String, String> flags() {
        var flags = new TreeMap<>(instance.flags());
        var release = features.apis().release();
        flags.put("advertise-address", network.advertiseAddress());
        flags.put("secure-port", String.valueOf(network.advertisePort()));
        flags.put("service-cluster-ip-range", network.serviceCidr());
        flags.put(
                "service-account-issuer", List.of(security.serviceAccounts().issuer()).toString());
        flags.put("emulated-version", "[" + release + "]");
        flags.put("enable-admission-plugins", listed(features.admission().enabled()));
        flags.put("disable-admission-plugins", listed(features.admission().disabled()));
        return flags;
    }

    private static String listed(Set<String> names) {
        return "[" + String.join(",", new TreeSet<>(names)) + "]";
    }

    /**
     * The keys that sign and verify ServiceAccount tokens.
     *
     * @param signing an EC P-256 or an RSA key
     * @param issuer the {@code iss} claim, an https URL, for example {@code
     *     https://kubernetes.default.svc.cluster.local}; also the audience of tokens that request
     *     none
     */
    public record ServiceAccountKeys(PrivateKey signing, PublicKey verification, String issuer) {
        public ServiceAccountKeys {
            if (issuer.isEmpty()) {
                throw new UserException("issuer must not be empty");
            }
        }
    }
}
