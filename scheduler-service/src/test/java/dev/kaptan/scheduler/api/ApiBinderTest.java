package dev.kaptan.scheduler.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kaptan.scheduler.loop.UnknownOutcomeException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ApiBinderTest {

    private final SinglePodApiServer pod = new SinglePodApiServer(null);
    private final ApiBinder binder = new ApiBinder(pod.client);

    @AfterEach
    void stop() {
        pod.close();
    }

    @Test
    void bindsExactlyThatPod() {
        assertThatThrownBy(() -> binder.bind(pod.deletedPodWithSameName(), "n1"))
                .isInstanceOf(ApiRequestException.class);
        assertThat(pod.current().getSpec().getNodeName()).isNull();
        binder.bind(pod.info(), "n1");
        assertThat(pod.current().getSpec().getNodeName()).isEqualTo("n1");
    }

    @Test
    void propagatesTheReasonForARejection() {
        var name = pod.info();
        binder.bind(name, "n2");
        assertThatThrownBy(() -> binder.bind(name, "n1"))
                .isInstanceOf(ApiRequestException.class)
                .hasMessageEndingWith("pod a is already assigned to node \"n2\"");
    }

    @Test
    void succeedsIfThePodWasBoundDespiteAnError() {
        var name = pod.info();
        binder.bind(name, "n1");
        long before = pod.server.requests();
        binder.bind(name, "n1");
        assertThat(pod.server.requests()).isEqualTo(before + 2);
    }

    /** A request that timed out may still be applied later. */
    @Test
    void distinguishesRejectionsFromMissingResponses() {
        var name = pod.info();
        for (int code : new int[] {408, 500, 504}) {
            pod.server.failNext("POST", "/binding", code);
            assertThatThrownBy(() -> binder.bind(name, "n1"))
                    .isInstanceOf(UnknownOutcomeException.class);
        }
        pod.server.failNext("POST", "/binding", 403);
        assertThatThrownBy(() -> binder.bind(name, "n1")).isInstanceOf(ApiRequestException.class);
    }

    @Test
    void aRecreatedPodOnThatNodeDoesNotCountAsBound() {
        binder.bind(pod.info(), "n1");
        assertThatThrownBy(() -> binder.bind(pod.deletedPodWithSameName(), "n1"))
                .isInstanceOf(ApiRequestException.class);
    }

    @Test
    void doesNotFetchAPodThatWasDeleted() {
        var name = pod.info();
        pod.client.resource(pod.current()).withGracePeriod(0).delete();
        long before = pod.server.requests();
        assertThatThrownBy(() -> binder.bind(name, "n1")).isInstanceOf(ApiRequestException.class);
        assertThat(pod.server.requests()).isEqualTo(before + 1);
    }
}
