package dev.kaptan.containers;

import dev.kaptan.testing.ExternalCommand;
import dev.kaptan.testing.Polling;
import dev.kaptan.testing.SimulatedDesktop;

import java.time.Duration;

/** Builds a web server's image, and fetches its page. */
final class TestWebServer {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private TestWebServer() {}

    /** Builds an image that serves the text, and the files of {@code /data}, on port 8080. */
    static void buildImage(SimulatedDesktop desktop, String tag, String text) {
        desktop.docker("build", "-q", "-t", tag, "-")
                .withInput(
                        """
                        FROM busybox:1.36
                        RUN echo '%s' >/var/www/index.html && ln -s /data /var/www/data
                        CMD ["httpd", "-f", "-p", "8080", "-h", "/var/www"]
                        """
                                .formatted(text))
                .run(TIMEOUT)
                .orThrow();
    }

    static void awaitPage(String url, String text) {
        var curl = ExternalCommand.of("curl", "-sS", "--noproxy", "*", "--max-time", "5", url);
        Polling.await(url)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> curl.run(TIMEOUT).all(), page -> page.contains(text));
    }
}
