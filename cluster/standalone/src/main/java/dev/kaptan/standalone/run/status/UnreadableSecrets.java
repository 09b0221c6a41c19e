package dev.kaptan.standalone.run.status;

import dev.kaptan.service.RootCause;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.internal.OperationSupport;

import java.io.IOException;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Finds Secrets that the cluster's keys do not decrypt, by the warning of a list that omits them.
 */
final class UnreadableSecrets {

    private UnreadableSecrets() {}

    /**
     * Returns the problem, if there is such a Secret.
     *
     * @throws IOException if Secrets cannot be listed
     */
    static Optional<String> of(KubernetesClient client) throws IOException {
        // Not the typed client, which hides the headers.
        var http = client.getHttpClient();
        var request =
                http.newHttpRequestBuilder()
                        .uri(
                                URI.create(client.getMasterUrl().toString())
                                        .resolve("api/v1/secrets?limit=1"))
                        .timeout(
                                client.getConfiguration().getRequestTimeout(),
                                TimeUnit.MILLISECONDS)
                        .build();
        try {
            var response = http.sendAsync(request, String.class).join();
            if (!response.isSuccessful()) {
                throw new IOException(
                        OperationSupport.createStatus(response, client.getKubernetesSerialization())
                                .getMessage());
            }
            return response.headers("Warning").stream()
                    .findFirst()
                    .map(header ->
                            header.substring(header.indexOf('"') + 1, header.lastIndexOf('"')))
                    .map(warning ->
                            "its Secrets need a missing key, and "
                                    + warning
                                    + ". Restore the key, or delete them");
        } catch (CompletionException e) {
            throw new IOException(RootCause.message(e), e);
        }
    }
}
