package dev.kaptan.api.engine;

import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.authorization.AuthorizerChainFactory;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.rest.componentstatus.ComponentHealthReader;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookCaller;
import dev.kaptan.plugin.Plugins;
import dev.kaptan.plugin.authentication.TokenAuthenticator;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.time.Clock;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The dependencies and settings of an {@link ApiServer}.
 *
 * @param storedValues encrypts objects before they are stored
 * @param random a thread-safe source for generated names and tokens
 * @param serviceCidr the Service IP range, for example {@code 10.96.0.0/16}, or one of each IP
 *     family with a comma between them
 * @param advertiseAddress the address at which Pods reach this server; the endpoint of the {@code
 *     kubernetes} Service
 * @param hostLocal whether only this host and its Pods can reach {@code advertiseAddress}. If so,
 *     the server has no peers and keeps no endpoint lease. A loopback address implies this
 * @param tokenAuthenticators authenticators for tokens without audiences, which TokenReview tries
 *     after the ServiceAccount authenticator
 * @param authorizers the authorizer chain
 * @param admission the admission plugin configuration
 * @param webhooks calls CRD conversion webhooks
 * @param usage reads resource usage from nodes
 * @param components reads the health of the other components
 * @param extensions connects to the servers behind APIServices
 * @param apis the built-in APIs that are served
 * @param plugins the added admission plugins, authenticators and authorizers, and the controllers
 *     that get a ClusterRole
 */
public record ApiServerConfig(
        KeyValueStore store,
        ValueTransformer storedValues,
        Clock clock,
        RandomGenerator random,
        String serviceCidr,
        PortRange nodePorts,
        String advertiseAddress,
        int advertisePort,
        boolean hostLocal,
        ServiceAccountKeys serviceAccounts,
        List<TokenAuthenticator> tokenAuthenticators,
        AuthorizerChainFactory authorizers,
        AdmissionConfig admission,
        WebhookCaller webhooks,
        KubeletStatsReader usage,
        ComponentHealthReader components,
        AggregationConfig extensions,
        ServedApis apis,
        Plugins plugins) {

    public ApiServerConfig {
        tokenAuthenticators = List.copyOf(tokenAuthenticators);
        if (advertisePort < 1 || advertisePort > 65535) {
            throw new IllegalArgumentException(
                    "advertisePort must be between 1 and 65535, not " + advertisePort);
        }
    }

    /** The NodePort range, inclusive at both ends. */
    public record PortRange(int first, int last) {
        /** Upstream's default NodePort range. */
        public static final PortRange NODE_PORTS = new PortRange(30000, 32767);

        public PortRange {
            if (first < 1 || last > 65535 || first > last) {
                throw new IllegalArgumentException(
                        "a port range must lie within 1-65535, not " + first + "-" + last);
            }
        }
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
                throw new IllegalArgumentException("issuer must not be empty");
            }
        }
    }
}
