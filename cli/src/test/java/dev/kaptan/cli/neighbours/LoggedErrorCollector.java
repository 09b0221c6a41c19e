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
 * Collects the faults that services of this JVM write into their log. What the API server refuses
 * is no fault: a controller may ask for what an odd object says.
 */
final class LoggedErrorCollector extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    private static final int FRAMES = 6;

    /** One message for each place in the code. */
    private final Map<String, String> faults = new ConcurrentSkipListMap<>();

    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);

    static LoggedErrorCollector collect() {
        var complaints = new LoggedErrorCollector();
        complaints.start();
        complaints.root.addAppender(complaints);
        return complaints;
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (event.getThrowableProxy() instanceof ThrowableProxy proxy
                && isFault(proxy.getThrowable())) {
            var fault = proxy.getThrowable();
            var place = Arrays.stream(fault.getStackTrace()).limit(FRAMES).toList();
            faults.putIfAbsent(place.toString(), event.getFormattedMessage() + ": " + fault);
        }
    }

    private static boolean isFault(Throwable thrown) {
        return thrown instanceof Error
                || thrown instanceof RuntimeException
                        && !(thrown instanceof KubernetesClientException);
    }

    void areNone() {
        assertThat(faults).as("faults of the services").isEmpty();
    }

    @Override
    public void close() {
        root.detachAppender(this);
        stop();
    }
}
