package dev.kaptan.state;

import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.http.TcpKeepAlive;
import dev.kaptan.service.metrics.ProcessMetrics;
import dev.kaptan.state.grpc.LocalClient;
import dev.kaptan.state.node.RatisEngine;
import dev.kaptan.state.node.StateNode;
import dev.kaptan.state.node.StorageEngine;
import dev.kaptan.state.ratis.ClusterMismatchException;
import dev.kaptan.state.ratis.JoinRejectedException;
import dev.kaptan.state.ratis.PeerPortInUseException;
import dev.kaptan.state.ratis.ReplayStalledException;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

import java.io.IOException;
import java.net.BindException;
import java.util.function.Consumer;
import java.util.function.Supplier;

import javax.net.ssl.SSLException;

/** Defines the beans for the member, its health indicator and its metrics. */
@Configuration(proxyBeanMethods = false)
class StateConfiguration {

    @Bean(destroyMethod = "close")
    StateNode stateNode(
            StateProperties properties, Environment environment, PrometheusMeterRegistry meters) {
        return start(properties, environment, meters::scrape, message -> {}, client -> {});
    }

    static StateNode start(
            StateProperties properties,
            Environment environment,
            Supplier<String> metrics,
            StartupProgress progress,
            Consumer<LocalClient> recovered) {
        try {
            return new StateNode(
                    engine(properties, environment, progress),
                    StateSettingsFactory.grpc(properties),
                    StateSettingsFactory.retention(properties),
                    metrics,
                    recovered);
        } catch (IOException e) {
            throw toInvalidSetting(properties, e);
        }
    }

    private static StorageEngine engine(
            StateProperties properties, Environment environment, StartupProgress progress) {
        return properties.engine().equalsIgnoreCase(StateProperties.RATIS)
                ? new RatisEngine(StateSettingsFactory.ratis(properties), progress::report)
                : StorageEnginePlugin.named(properties.engine())
                        .engine(properties, Binder.get(environment));
    }

    /** Gives Jetty an unbounded thread pool and enables TCP keep-alive. */
    @Bean
    WebServerFactoryCustomizer<JettyServletWebServerFactory> unboundedServerCustomizer() {
        return factory -> {
            factory.setThreadPool(RequestThreadPools.unbounded("http"));
            factory.addServerCustomizers(TcpKeepAlive::install);
        };
    }

    /** Reports UP while the cluster has a leader; without one, every write fails. */
    @Bean
    HealthIndicator leaderHealthIndicator(StateNode node) {
        return leaderHealth(node);
    }

    static HealthIndicator leaderHealth(StateNode node) {
        return () -> {
            var status = node.store().status();
            var health = status.leader() == 0 ? Health.down() : Health.up();
            return health.withDetail("leader", Long.toHexString(status.leader()))
                    .withDetail("term", status.term())
                    .build();
        };
    }

    @Bean(destroyMethod = "close")
    EtcdMetrics stateMeters(StateNode node) {
        return new EtcdMetrics(node);
    }

    @Bean
    ProcessMetrics processMeters() {
        return new ProcessMetrics();
    }

    private static InvalidSettingException toInvalidSetting(
            StateProperties properties, IOException failure) {
        if (failure instanceof PeerPortInUseException) {
            return new InvalidSettingException(
                    "peer-listen", failure.getMessage() + "; choose another port", failure);
        }
        if (failure instanceof ClusterMismatchException) {
            return new InvalidSettingException(
                    "cluster-token", String.valueOf(failure.getMessage()), failure);
        }
        if (failure instanceof JoinRejectedException) {
            return new InvalidSettingException(
                    "initial-cluster", String.valueOf(failure.getMessage()), failure);
        }
        if (failure instanceof ReplayStalledException) {
            return new InvalidSettingException(
                    "data-dir",
                    failure.getMessage()
                            + "; check the host's disk and free memory, then start again",
                    failure);
        }
        if (failure.getCause() instanceof BindException) {
            return new InvalidSettingException(
                    "listen", properties.listen() + " is taken; choose another port", failure);
        }
        if (failure instanceof SSLException) {
            return new InvalidSettingException(
                    "tls", failure.getMessage() + "; specify matching PEM files", failure);
        }
        if (String.valueOf(failure.getMessage()).contains(" is damaged")) {
            return new InvalidSettingException(
                    "data-dir", String.valueOf(failure.getMessage()), failure);
        }
        return new InvalidSettingException(
                "data-dir",
                failure.getMessage()
                        + "; stop the process that uses it, repair it or use another directory",
                failure);
    }
}
