package dev.kaptan.cli.neighbours;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.AppenderBase;

import io.fabric8.kubernetes.client.KubernetesClientException;

import org.slf4j.LoggerFactory;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Collects unexpected exceptions that the services in this JVM log. API server rejections do not
 * count, because a controller may pass on what an unusual object specifies.
 */
final class LoggedErrorCollector extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    private static final int FRAMES = 6;

    /** One message per code location. */
    private final Map<String, String> errors = new ConcurrentSkipListMap<>();

    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

    static LoggedErrorCollector collect() {
        var errorCollector = new LoggedErrorCollector();
        errorCollector.start();
        errorCollector.root.addAppender(errorCollector);
        return errorCollector;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getThrowableProxy() instanceof ThrowableProxy proxy
                && isBug(proxy.getThrowable())) {
            var fault = proxy.getThrowable();
            var place = Arrays.stream(fault.getStackTrace()).limit(FRAMES).toList();
            errors.putIfAbsent(place.toString(), event.getFormattedMessage() + ": " + fault);
        }
    }

    private static boolean isBug(Throwable thrown) {
        return thrown instanceof Error
                || thrown instanceof RuntimeException
                        && !(thrown instanceof KubernetesClientException);
    }

    void assertNone() {
        assertThat(errors).as("faults of the services").isEmpty();
    }

    @Override
    public void close() {
        root.detachAppender(this);
        stop();
    }
}
