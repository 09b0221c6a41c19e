package dev.kaptan.runtime.embedded;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.kaptan.service.httpclient.EnvironmentProxySelector;
import dev.kaptan.service.tls.SystemAuthorities;
import dev.kaptan.service.tls.TlsContexts;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Downloads large files.
 *
 * @param environment holds the variables for proxies and CAs
 * @param stallTimeout how long a download may make no progress
 */
record HttpDownloader(Map<String, String> environment, Duration stallTimeout) {

    private static final int MAX_REDIRECTS = 5;

    /** Follows redirects itself, because each host may need its own proxy credentials. */
    void download(URI address, Path file) throws IOException, InterruptedException {
        var next = address;
        for (int redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            var response = get(next, file);
            if (response.statusCode() == 200) {
                return;
            }
            var location = response.headers().firstValue("Location");
            next =
                    next.resolve(
                            location.orElseThrow(
                                    () -> new IOException("status " + response.statusCode())));
        }
        throw new IOException("too many redirects");
    }

    private HttpResponse<Path> get(URI address, Path file)
            throws IOException, InterruptedException {
        var proxies = new EnvironmentProxySelector(environment);
        var client =
                proxies.client(
                                TlsContexts.client(
                                        null, SystemAuthorities.trustManager(environment)))
                        .build();
        try {
            var body = BodyHandlers.ofFile(file, CREATE, WRITE, TRUNCATE_EXISTING);
            return awaitWhileGrowing(
                    client.sendAsync(proxies.request(address).build(), body), file);
        } finally {
            client.shutdownNow();
        }
    }

    /** The client's own timeout ends with the headers. */
    private <T> T awaitWhileGrowing(Future<T> response, Path file)
            throws IOException, InterruptedException {
        while (true) {
            long size = file.toFile().length();
            try {
                return response.get(stallTimeout.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (file.toFile().length() == size) {
                    throw new IOException("the server stopped responding", e);
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException failure
                        ? failure
                        : new IOException(e.getCause());
            }
        }
    }
}
