package dev.kaptan.state;

import dev.kaptan.service.http.ConnectionLimits;
import dev.kaptan.service.http.RequestThreadPools;
import dev.kaptan.service.metrics.ProcessMetrics;
import dev.kaptan.state.node.StateNode;

import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.jetty.servlet.JettyServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Defines the beans for the member, its health indicator and its metrics. */
@Configuration(proxyBeanMethods = false)
class StateConfiguration {

    @Bean(destroyMethod = "close")
    StateNode stateNode(
            StateProperties properties, Environment environment, PrometheusMeterRegistry meters) {
        return StateNodes.start(
                properties, environment, false, meters::scrape, message -> {}, client -> {});
    }

    /** Gives Jetty an unbounded thread pool and limits its connections. */
    @Bean
    WebServerFactoryCustomizer<JettyServletWebServerFactory> unboundedServerCustomizer() {
        return factory -> {
            factory.setThreadPool(RequestThreadPools.unbounded("http"));
            factory.addServerCustomizers(ConnectionLimits::install);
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
}
