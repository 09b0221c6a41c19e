package dev.kaptan.agent.spring;

import dev.kaptan.agent.config.AgentProperties;
import dev.kaptan.agent.server.KubeletApiSources;
import dev.kaptan.agent.server.KubeletAuthFilter;
import dev.kaptan.agent.server.KubeletPort;
import dev.kaptan.agent.server.KubeletServlet;
import dev.kaptan.service.http.ConnectionLimits;
import dev.kaptan.service.http.SecondaryAddressListener;

import org.eclipse.jetty.server.ServerConnector;
import org.springframework.boot.jetty.ConfigurableJettyWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.Ordered;

/** Serves the kubelet API on Spring Boot's web server, next to Actuator. */
@Configuration(proxyBeanMethods = false)
public class KubeletApiConfiguration {

    @Bean
    WebServerFactoryCustomizer<ConfigurableJettyWebServerFactory> kubeletServer(
            AgentProperties properties) {
        return factory -> {
            factory.setPort(properties.listenPort());
            factory.setAddress(KubeletPort.address(properties));
            factory.addServerCustomizers(
                    ConnectionLimits::install,
                    server -> configure((ServerConnector) server.getConnectors()[0], properties));
        };
    }

    private static void configure(ServerConnector connector, AgentProperties properties) {
        connector.setConnectionFactories(KubeletPort.protocols(properties.tls()));
        var bridge = KubeletPort.bridgeAddress(properties);
        if (bridge != null) {
            SecondaryAddressListener.add(connector, bridge);
        }
    }

    @Bean
    FilterRegistrationBean<KubeletAuthFilter> clientFilter(KubeletApiSources sources) {
        var filter = new FilterRegistrationBean<>(sources.authFilter());
        filter.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return filter;
    }

    @Bean
    ServletRegistrationBean<KubeletServlet> kubeletServlet(KubeletApiSources sources) {
        return new ServletRegistrationBean<>(
                new KubeletServlet(sources), KubeletServlet.PATHS.toArray(String[]::new));
    }
}
