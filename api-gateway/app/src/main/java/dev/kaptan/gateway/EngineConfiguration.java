package dev.kaptan.gateway;

import dev.kaptan.api.engine.ApiServer;
import dev.kaptan.api.engine.ApiServerConfig;
import dev.kaptan.api.engine.ServedApis;
import dev.kaptan.api.engine.admission.AdmissionConfig;
import dev.kaptan.api.engine.authorization.AuthorizerChainFactory;
import dev.kaptan.api.engine.extension.aggregation.AggregationConfig;
import dev.kaptan.api.engine.extension.metrics.KubeletStatsReader;
import dev.kaptan.api.engine.storage.KeyValueStore;
import dev.kaptan.api.engine.storage.ValueTransformer;
import dev.kaptan.api.engine.webhook.WebhookClient;
import dev.kaptan.gateway.engine.AdvertiseAddressResolver;
import dev.kaptan.gateway.engine.EngineStarter;
import dev.kaptan.gateway.etcd.EtcdStore;
import dev.kaptan.gateway.node.ComponentHealthChecker;
import dev.kaptan.gateway.node.ExtensionServerClient;
import dev.kaptan.gateway.node.ExtensionTlsContextCache;
import dev.kaptan.gateway.node.LocalEndpoints;
import dev.kaptan.gateway.security.AuthenticatorConfig;
import dev.kaptan.gateway.tls.PemFiles;
import dev.kaptan.plugin.Plugin;
import dev.kaptan.plugin.Plugins;

import io.micrometer.core.instrument.MeterRegistry;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import java.security.SecureRandom;
import java.time.Clock;

/** Spring configuration for the API engine and its store. */
@Configuration(proxyBeanMethods = false)
class EngineConfiguration {

    @Bean
    @ConditionalOnMissingBean
    KeyValueStore store(GatewayProperties properties, MeterRegistry meters) {
        return new EtcdStore(properties.store().etcd(), Clock.systemUTC(), meters);
    }

    @Bean
    WebhookClient webhooks() {
        return new WebhookClient();
    }

    /** Creates the API engine. Tests replace this factory to use a different engine. */
    @FunctionalInterface
    interface EngineFactory {
        ApiServer start(ApiServerConfig config);
    }

    @Bean
    @ConditionalOnMissingBean
    EngineFactory engineFactory() {
        return ApiServer::start;
    }

    @Bean
    EngineStarter engine(
            EngineFactory factory,
            GatewayProperties properties,
            KeyValueStore store,
            ValueTransformer valueTransformer,
            AuthenticatorConfig tokens,
            AuthorizerChainFactory authorizers,
            WebhookClient webhooks,
            KubeletStatsReader usage,
            LocalEndpoints local,
            ExtensionTlsContextCache extensionTls,
            ObjectProvider<Plugin> beans) {
        var plugins = Plugins.of(beans.orderedStream().toList());
        var keys = keys(properties.serviceAccount());
        var extensions =
                new AggregationConfig(
                        new ExtensionServerClient(extensionTls),
                        FrontProxyIdentity.authenticationConfigMapData(properties));
        return new EngineStarter(port ->
                factory.start(
                        config(
                                properties,
                                store,
                                valueTransformer,
                                keys,
                                tokens,
                                authorizers,
                                webhooks,
                                usage,
                                local,
                                extensions,
                                plugins,
                                port)));
    }

    @Bean
    ExtensionTlsContextCache extensionTls(GatewayProperties properties) {
        return new ExtensionTlsContextCache(FrontProxyIdentity.of(properties));
    }

    private static ApiServerConfig.ServiceAccountKeys keys(GatewayProperties.ServiceAccount files) {
        return new ApiServerConfig.ServiceAccountKeys(
                PemFiles.privateKey(files.signingKey()),
                PemFiles.publicKey(files.publicKey()),
                files.issuer());
    }

    private static ApiServerConfig config(
            GatewayProperties properties,
            KeyValueStore store,
            ValueTransformer valueTransformer,
            ApiServerConfig.ServiceAccountKeys keys,
            AuthenticatorConfig tokens,
            AuthorizerChainFactory authorizers,
            WebhookClient webhooks,
            KubeletStatsReader usage,
            LocalEndpoints local,
            AggregationConfig extensions,
            Plugins plugins,
            int port) {
        var bridge = properties.bridgeAddress();
        return new ApiServerConfig(
                store,
                valueTransformer,
                Clock.systemUTC(),
                new SecureRandom(),
                properties.serviceCidr(),
                ApiServerConfig.PortRange.NODE_PORTS,
                bridge != null
                        ? bridge
                        : AdvertiseAddressResolver.of(
                                properties.advertiseAddress(), properties.listen().address()),
                port,
                bridge != null,
                keys,
                tokens.all(),
                authorizers,
                new AdmissionConfig(
                        properties.enabledAdmissionPlugins(),
                        properties.disabledAdmissionPlugins(),
                        properties.podSecurity().config()),
                webhooks,
                usage,
                new ComponentHealthChecker(local, properties.components()),
                extensions,
                ServedApis.all(properties.release()),
                plugins);
    }
}
