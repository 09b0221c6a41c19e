package dev.kaptan.client.meta;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;

import org.junit.jupiter.api.Test;

import java.net.ConnectException;
import java.nio.file.AccessDeniedException;

class FailureMessageTest {
    private static final String SERVER_MESSAGE = "pods \"a\" is forbidden: exceeded quota: q";

    private static final KubernetesClientException REJECTED =
            new KubernetesClientException(
                    "Failure executing: POST at: https://127.0.0.1/api/v1/pods. Message: "
                            + SERVER_MESSAGE,
                    403,
                    new StatusBuilder().withMessage(SERVER_MESSAGE).build());

    @Test
    void usesTheServersMessage() {
        assertThat(FailureMessage.of(REJECTED)).isEqualTo(SERVER_MESSAGE);
        assertThat(
                        FailureMessage.of(
                                new KubernetesClientException("Operation: [create]", REJECTED)))
                .isEqualTo(SERVER_MESSAGE);
    }

    @Test
    void usesTheExceptionMessageWithoutAServerResponse() {
        assertThat(FailureMessage.of(new IllegalStateException("no node"))).isEqualTo("no node");
        assertThat(FailureMessage.of(new KubernetesClientException("refused", 500, null)))
                .isEqualTo("refused");
        assertThat(FailureMessage.of(new AccessDeniedException("/data")))
                .isEqualTo("/data: permission denied");
        var unreachable =
                new KubernetesClientException("An error has occurred.", new ConnectException());
        assertThat(FailureMessage.of(unreachable)).isEqualTo("ConnectException");
    }
}
