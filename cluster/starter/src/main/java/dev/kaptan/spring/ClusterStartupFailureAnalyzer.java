package dev.kaptan.spring;

import dev.kaptan.cluster.component.StartupException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Reports why the cluster did not start, without a stack trace. */
final class ClusterStartupFailureAnalyzer extends AbstractFailureAnalyzer<StartupException> {

    @Override
    protected FailureAnalysis analyze(Throwable failure, StartupException cause) {
        return new FailureAnalysis(
                "The embedded Kaptan cluster did not start: " + cause.getMessage(),
                "Correct the kaptan.cluster properties, the DataSource or the plugin bean that the"
                    + " description names. With kaptan.cluster.store=memory, the cluster needs no"
                    + " DataSource.",
                cause);
    }
}
